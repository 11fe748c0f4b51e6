package io.mqcontroller.mqctl.admin;

import org.jspecify.annotations.NullMarked;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonReadFeature;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.cfg.JsonNodeFeature;
import tools.jackson.databind.json.JsonMapper;

/** Holds the mapper for the bodies of administrative requests. They stay trees, so a copy keeps the members that this release does not know. */
@NullMarked
final class RocketMqJson {
    /** RocketMQ does not quote numeric keys, and does not distinguish a null member from a missing one. */
    static final ObjectMapper MAPPER = JsonMapper.builder(JsonFactory.builderWithJackson2Defaults()
                    .enable(JsonReadFeature.ALLOW_UNQUOTED_PROPERTY_NAMES)
                    .build())
            .disable(JsonNodeFeature.READ_NULL_PROPERTIES)
            .disable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .build();

    private RocketMqJson() {}
}
