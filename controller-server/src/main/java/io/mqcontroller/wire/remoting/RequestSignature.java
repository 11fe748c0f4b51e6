package io.mqcontroller.wire.remoting;

import io.netty.buffer.ByteBufUtil;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * RocketMQ's signature of a request: HMAC-SHA1 over the values of all its fields, in the order of their names and with nothing
 * between them, and its body. It covers neither the code of the request nor a time, so whoever sees one can send it again.
 */
public final class RequestSignature {
    private static final String ALGORITHM = "HmacSHA1";

    private RequestSignature() {}

    /** Adds the name of the signer and his signature to a request that is complete otherwise. */
    public static Answer sign(Answer request, String accessKey, String secretKey) {
        request.with(Field.ACCESS_KEY.wireName(), accessKey);
        SortedMap<String, String> fields = new TreeMap<>();
        List<String> namesAndValues = request.namesAndValues().orElse(List.of());
        for (int i = 0; i < namesAndValues.size(); i += 2) {
            fields.put(namesAndValues.get(i), namesAndValues.get(i + 1));
        }
        return request.with(Field.SIGNATURE.wireName(), of(fields, request.body(), secretKey));
    }

    /** Whether a received request is signed with this secret. */
    public static boolean isRight(IncomingFrame frame, String secretKey) {
        if (!frame.has(Field.SIGNATURE) || frame.isUnreadable(Field.SIGNATURE)) {
            return false;
        }
        try {
            String expected = of(HeaderTexts.of(frame).fields(), ByteBufUtil.getBytes(frame.body()), secretKey);
            return MessageDigest.isEqual(
                    expected.getBytes(StandardCharsets.US_ASCII),
                    frame.text(Field.SIGNATURE).getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            return false;
        }
    }

    static String of(SortedMap<String, String> fields, byte[] body, String secretKey) {
        try {
            Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(new SecretKeySpec(secretKey.getBytes(StandardCharsets.UTF_8), ALGORITHM));
            fields.forEach((name, value) -> {
                if (!name.equals(Field.SIGNATURE.wireName())) {
                    mac.update(value.getBytes(StandardCharsets.UTF_8));
                }
            });
            return Base64.getEncoder().encodeToString(mac.doFinal(body));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java runtime has " + ALGORITHM, e);
        }
    }
}
