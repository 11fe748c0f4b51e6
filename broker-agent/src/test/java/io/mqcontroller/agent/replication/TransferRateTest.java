package io.mqcontroller.agent.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class TransferRateTest {
    @Test
    void eachSecondBeginsAtZero() {
        TransferRate rate = new TransferRate();
        rate.add(10, 5_000);
        rate.add(20, 5_999);

        assertEquals(30, rate.inThisSecond(5_999));
        assertEquals(0, rate.inThisSecond(6_000));
        assertEquals(30, rate.inLastSecond(6_999));

        rate.add(40, 6_999);
        assertEquals(0, rate.inLastSecond(8_000));
    }
}
