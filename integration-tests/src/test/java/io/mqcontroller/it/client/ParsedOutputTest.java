package io.mqcontroller.it.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class ParsedOutputTest {
    @Test
    void eachLineIsParsedOnce() {
        List<String> output = new ArrayList<>(List.of("1"));
        List<String> parsed = new ArrayList<>();
        ParsedOutput<Integer> numbers = new ParsedOutput<>(() -> output, lines -> {
            parsed.addAll(lines);
            return lines.stream().map(Integer::valueOf).toList();
        });
        List<Integer> earlier = numbers.get();
        output.add("2");

        assertEquals(List.of(1, 2), numbers.get());
        assertEquals(List.of(1), earlier);
        assertEquals(output, parsed);
    }
}
