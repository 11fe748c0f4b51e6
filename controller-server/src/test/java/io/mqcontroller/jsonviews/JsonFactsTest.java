package io.mqcontroller.jsonviews;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JsonFactsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"a": 1}                | {"b": 2, "a": 1}              | true
            {"a": {}}               | {"a": {"b": 1}}               | true
            {"a": [{"b": 1}, {}]}   | {"a": [{"b": 1}, {"c": 1}]}   | true
            {"a": [[1]]}            | {"a": [[1, 2]]}               | true
            {"prose": "old"}        | {"prose": "new"}              | true
            {"set": [{"id": 1}]}    | {"set": [{"id": 2}, {"id": 1}]} | true
            {"a": 1}                | {"a": 2}                      | false
            {"a": 1}                | {"a": "1"}                    | false
            {"a": 1}                | {"b": 1}                      | false
            {"a": null}             | {}                            | false
            {"a": []}               | {}                            | false
            {"a": [1]}              | {"a": [1, 2]}                 | false
            {"a": [{"b": 1}, {}]}   | {"a": [{"b": 1}, {"b": 0}]}   | false
            {"prose": "old"}        | {"prose": null}               | false
            {"prose": null}         | {"prose": ""}                 | false
            {"set": [{"id": 1}]}    | {"set": [{"id": 2}]}          | false
            """)
    void onlyAdditionsAndRewordingKeepAllFacts(String recorded, String current, boolean compatible) {
        assertEquals(compatible, factsOf(current).containsAll(factsOf(recorded)));
    }

    private static Set<String> factsOf(String json) {
        List<List<String>> rules = List.of(List.of("type", ".prose"), List.of("unordered", ".set", "id"));
        JsonFacts facts = new JsonFacts();
        facts.addDocument(new ViewCase("case", List.of(), List.of(), rules), "view", json);
        return facts.all();
    }
}
