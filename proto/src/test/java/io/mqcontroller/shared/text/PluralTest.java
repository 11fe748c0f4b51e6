package io.mqcontroller.shared.text;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class PluralTest {
    @Test
    void onlyOneTakesTheSingular() {
        assertEquals("0 masters", Plural.count(0, "master"));
        assertEquals("1 master", Plural.count(1, "master"));
        assertEquals("21 entries", Plural.count(21, "entry", "entries"));
        assertEquals("has", Plural.form(1, "has", "have"));
    }
}
