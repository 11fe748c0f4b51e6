package io.mqcontroller.mqctl.report;

import io.mqcontroller.wire.json.JsonTree;
import java.io.StringWriter;
import java.util.Map;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.PrettyPrinter;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.util.DefaultIndenter;
import tools.jackson.core.util.DefaultPrettyPrinter;

/** Writes the fields of a report as JSON. */
public final class JsonText {
    private static final JsonFactory JSON =
            JsonFactory.builderWithJackson2Defaults().build();
    private static final ObjectWriteContext INDENTED = new ObjectWriteContext.Base() {
        @Override
        public PrettyPrinter getPrettyPrinter() {
            return new DefaultPrettyPrinter().withArrayIndenter(DefaultIndenter.SYSTEM_LINEFEED_INSTANCE);
        }
    };

    private JsonText() {}

    public static String of(Map<String, Object> fields) {
        StringWriter text = new StringWriter();
        try (JsonGenerator json = JSON.createGenerator(INDENTED, text)) {
            JsonTree.write(json, fields);
        }
        return text.append('\n').toString();
    }
}
