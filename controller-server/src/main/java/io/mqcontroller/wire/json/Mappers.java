package io.mqcontroller.wire.json;

import com.fasterxml.jackson.annotation.JsonFormat;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.JacksonModule;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.SerializationConfig;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.module.SimpleSerializers;
import tools.jackson.databind.ser.std.ToStringSerializer;
import tools.jackson.dataformat.yaml.YAMLFactory;
import tools.jackson.dataformat.yaml.YAMLMapper;
import tools.jackson.dataformat.yaml.YAMLWriteFeature;
import tools.jackson.dataformat.yaml.util.StringQuotingChecker;

/**
 * Provides the mappers that write the fields of reports. Maps, collections, numbers and booleans keep their types. Any other value
 * becomes its text, so that no Java class shapes the output.
 *
 * <p>Each mapper is built at its first use, which loads hundreds of classes. That must not happen on an event loop.
 */
@NullMarked
public final class Mappers {
    private Mappers() {}

    public static ObjectMapper json() {
        return Json.MAPPER;
    }

    /** Quotes every string, so that no reader takes one for a boolean, a number or a time. */
    public static ObjectMapper yaml() {
        return Yaml.MAPPER;
    }

    private static final class Json {
        static final ObjectMapper MAPPER = JsonMapper.builder(
                        JsonFactory.builderWithJackson2Defaults().build())
                .addModule(OthersAsText.module())
                .disable(SerializationFeature.FLUSH_AFTER_WRITE_VALUE)
                .build();
    }

    private static final class Yaml {
        static final ObjectMapper MAPPER = YAMLMapper.builder(YAMLFactory.builder()
                        .stringQuotingChecker(new OnlyWordsUnquoted())
                        .build())
                .addModule(OthersAsText.module())
                .enable(YAMLWriteFeature.INDENT_ARRAYS_WITH_INDICATOR)
                .disable(YAMLWriteFeature.WRITE_DOC_START_MARKER, YAMLWriteFeature.SPLIT_LINES)
                .build();
    }

    /** Jackson leaves some names unquoted that YAML 1.1 misreads, such as the merge key {@code <<}. */
    private static final class OnlyWordsUnquoted extends StringQuotingChecker.Default {
        private static final Pattern WORD = Pattern.compile("[\\w.-]+");

        @Override
        public boolean needToQuoteName(String name) {
            return !WORD.matcher(name).matches() || super.needToQuoteName(name);
        }
    }

    private static final class OthersAsText extends SimpleSerializers {
        static JacksonModule module() {
            return new SimpleModule().setSerializers(new OthersAsText());
        }

        /** Jackson asks for maps and collections through other methods. Null selects its own serializer. */
        @Override
        public @Nullable ValueSerializer<?> findSerializer(
                SerializationConfig config, JavaType type, BeanDescription.Supplier bean, JsonFormat.Value format) {
            return type.isTypeOrSubTypeOf(Number.class) || type.hasRawClass(Boolean.class)
                    ? null
                    : ToStringSerializer.instance;
        }
    }
}
