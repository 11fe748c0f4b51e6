package io.mqcontroller.mqctl.report;

import java.io.BufferedWriter;
import java.io.IOException;
import java.io.Writer;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.dataformat.yaml.YAMLFactory;
import tools.jackson.dataformat.yaml.YAMLWriteFeature;
import tools.jackson.dataformat.yaml.util.StringQuotingChecker;

/** Creates YAML generators that quote every string, so that no reader takes one for a boolean, a number or a time. */
@NullMarked
final class YamlOutput {
    private static final YAMLFactory FACTORY = YAMLFactory.builder()
            .stringQuotingChecker(new OnlyWordsUnquoted())
            .enable(YAMLWriteFeature.INDENT_ARRAYS_WITH_INDICATOR)
            .disable(YAMLWriteFeature.WRITE_DOC_START_MARKER, YAMLWriteFeature.SPLIT_LINES)
            .build();

    private YamlOutput() {}

    /** Closing the generator leaves {@code out} open. */
    static JsonGenerator generator(Writer out) {
        return FACTORY.createGenerator(ObjectWriteContext.empty(), new BufferedWriter(new SeparatorsEscaped(out)));
    }

    /** Jackson leaves some names unquoted that YAML 1.1 misreads, such as the merge key {@code <<}. */
    private static final class OnlyWordsUnquoted extends StringQuotingChecker.Default {
        private static final Pattern WORD = Pattern.compile("[\\w.-]+");

        @Override
        public boolean needToQuoteName(String name) {
            return !WORD.matcher(name).matches() || super.needToQuoteName(name);
        }
    }

    /** Jackson leaves the Unicode separators unescaped, which end a line in YAML 1.1. They occur only within quotes. */
    private static final class SeparatorsEscaped extends Writer {
        private final Writer out;

        SeparatorsEscaped(Writer out) {
            this.out = out;
        }

        @Override
        public void write(char[] text, int offset, int length) throws IOException {
            out.write(new String(text, offset, length).replace("\u2028", "\\L").replace("\u2029", "\\P"));
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
    }
}
