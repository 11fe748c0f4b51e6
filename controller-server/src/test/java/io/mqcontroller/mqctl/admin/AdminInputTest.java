package io.mqcontroller.mqctl.admin;

import static io.mqcontroller.mqctl.admin.MetadataFixture.json;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.wire.client.CallException;
import io.mqcontroller.wire.client.Login;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

class AdminInputTest {
    @Test
    void aToolsFileMayHaveAnyUnicodeEncoding(@TempDir Path directory) throws Exception {
        for (Charset charset : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE)) {
            Path file = Files.writeString(
                    directory.resolve("tools.yml"),
                    "\uFEFF# 管理员\r\naccessKey: admin\r\nsecretKey: 12345678\r\n",
                    charset);
            assertEquals(new Login.User("admin", "12345678"), AdminOptions.read(file));
        }
    }

    @Test
    void anInvalidToolsFileIsNamedWithoutItsSecret(@TempDir Path directory) throws IOException {
        for (String text : List.of("", "secretKey: hunter", "accessKey: a\nsecretKey: \"hunter")) {
            Path file = Files.writeString(directory.resolve("tools.yml"), text);
            String message = assertThrows(CallException.class, () -> AdminOptions.read(file))
                    .toString();
            assertTrue(message.contains(file.toString()) && !message.contains("hunter"), message);
        }
    }

    @Test
    void aCopyKeepsUnknownMembers() throws IOException {
        JsonNode group = json("'policy':{'next':[1,5000000000],'factor':1.5},'on':true,'name':'组'");
        assertEquals(group, RocketMqJson.MAPPER.readTree(RocketMqJson.MAPPER.writeValueAsBytes(group)));
        assertThrows(JacksonException.class, () -> json("'truncated':[{"));
    }

    @Test
    void queueIdsNeedNoQuotesAndNullIsMissing() {
        assertEquals(Map.of(0, 7L, 12, 5_000_000_000L), BrokerMetadata.byNumber(json("0:7,12:5000000000,3:null")));
    }

    @Test
    void aLiftedReadBanIsNone() {
        BrokerMetadata metadata = BrokerMetadata.of(
                MissingNode.getInstance(),
                json("'forbiddenTable':{'g':{'banned':4,'lifted':0}}"),
                MissingNode.getInstance(),
                MissingNode.getInstance(),
                List.of());
        assertEquals(Set.of(new Subscription("banned", "g")), metadata.readBans());
    }
}
