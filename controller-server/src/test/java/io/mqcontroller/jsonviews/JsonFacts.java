package io.mqcontroller.jsonviews;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import tools.jackson.core.JsonParser;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Flattens JSON to facts such as {@code group describe a: .group.replicas[0].lagMs = 12}. A field that an object omits is a fact
 * too, if another object has it at the same place of the same view. A new field therefore adds facts and changes none.
 */
public final class JsonFacts {
    private static final JsonMapper STRICT = JsonMapper.builder()
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .build();

    private final Set<String> facts = new TreeSet<>();
    private final List<SeenObject> objects = new ArrayList<>();

    private record SeenObject(Place place, Collection<String> fields) {}

    /** The {@code path} names one value. The {@code pattern} has no list indexes, and is what rules match. */
    private record Place(ViewCase source, String view, String path, String pattern) {
        Place child(String step, String patternStep) {
            return new Place(source, view, path + step, pattern + patternStep);
        }

        /** A list that is not a field's value is a tuple, whose positions have their own meanings. */
        boolean isTuple() {
            return pattern.endsWith("]") || pattern.equals("^");
        }
    }

    void add(ViewCase source, String fact) {
        facts.add(source.label() + ": " + fact);
    }

    public void addDocument(ViewCase source, String view, String json) {
        parse(json).forEach(document -> addDocument(source, view, "", document));
    }

    /** The {@code name} tells the documents of one case apart. */
    void addDocument(ViewCase source, String view, String name, JsonNode document) {
        flatten(new Place(source, view, name, "^"), document);
    }

    private void flatten(Place place, JsonNode value) {
        boolean typeOnly = place.source.hasRule("type", place.pattern);
        if (place.source.hasRule("any", place.pattern)) {
            state(place, "<any>");
        } else if (value.isObject()) {
            objects.add(new SeenObject(place, value.propertyNames()));
            state(place, "<object>");
            value.forEachEntry((name, field) -> flatten(place.child("." + name, "." + name), field));
        } else if (value.isArray()) {
            flattenList(place, List.copyOf(value.values()), typeOnly);
        } else if (typeOnly && !value.isNull() && !value.asString().isEmpty()) {
            state(place, typeOf(value));
        } else {
            state(place, value.isString() ? '"' + value.asString() + '"' : value.toString());
        }
    }

    private void flattenList(Place place, List<JsonNode> elements, boolean typeOnly) {
        Optional<String> key = place.source.keyOf(place.pattern);
        if (elements.isEmpty()) {
            state(place, "[]");
        } else if (typeOnly) {
            elements.forEach(element -> state(place.child("[]", "[]"), typeOf(element)));
        } else if (key.isPresent()) {
            elements.forEach(element ->
                    flatten(place.child("[" + element.path(key.get()).asString() + "]", "[]"), element));
        } else {
            // A tuple has no length, because a further position is an addition.
            state(place, place.isTuple() ? "<array>" : "<array of " + elements.size() + ">");
            for (int i = 0; i < elements.size(); i++) {
                String index = "[" + i + "]";
                flatten(place.child(index, place.isTuple() ? index : "[]"), elements.get(i));
            }
        }
    }

    private static String typeOf(JsonNode value) {
        return "<" + value.getNodeType().name().toLowerCase(Locale.ROOT) + ">";
    }

    /** Parses a sequence of documents. */
    static List<JsonNode> parse(String json) {
        List<JsonNode> documents = new ArrayList<>();
        try (JsonParser parser = STRICT.createParser(json)) {
            while (parser.nextToken() != null) {
                documents.add(parser.readValueAsTree());
            }
        }
        return documents;
    }

    private void state(Place place, String value) {
        add(place.source, (place.path.isEmpty() ? "." : place.path) + " = " + value);
    }

    public Set<String> all() {
        Map<String, Set<String>> known = new HashMap<>();
        objects.forEach(object -> fieldsAt(object.place, known).addAll(object.fields));
        for (SeenObject object : objects) {
            fieldsAt(object.place, known).stream()
                    .filter(name -> !object.fields.contains(name))
                    .forEach(name -> state(object.place.child("." + name, ""), "<absent>"));
        }
        return facts;
    }

    private static Set<String> fieldsAt(Place place, Map<String, Set<String>> known) {
        return known.computeIfAbsent(place.view + place.pattern, unseen -> new HashSet<>());
    }
}
