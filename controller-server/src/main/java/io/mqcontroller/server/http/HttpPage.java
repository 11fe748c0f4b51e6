package io.mqcontroller.server.http;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;

/** Renders a page. Called on the {@code http-worker} thread, which renders one page at a time. */
@FunctionalInterface
public interface HttpPage {
    Answer answer(Query query);

    /**
     * @param accept the request's {@code Accept} header, or an empty text
     * @param verbose whether the query has {@code verbose}
     */
    record Query(String accept, boolean verbose) {}

    /**
     * @param body not changed afterwards
     * @param headers more of them; they replace those that each answer has
     */
    record Answer(int status, String contentType, byte[] body, Map<String, String> headers) {
        public static final Answer ONLY_READS =
                text(405, "only GET and HEAD are allowed\n").with("Allow", "GET, HEAD");

        public Answer {
            headers = Map.copyOf(headers);
        }

        /** An answer without additional headers. */
        public Answer(int status, String contentType, byte[] body) {
            this(status, contentType, body, Map.of());
        }

        /** This answer with one more header. */
        public Answer with(String header, String value) {
            Map<String, String> more = new HashMap<>(headers);
            more.put(header, value);
            return new Answer(status, contentType, body, more);
        }

        /** An answer of one line of text. */
        public static Answer text(int status, String text) {
            return new Answer(status, "text/plain; charset=utf-8", text.getBytes(StandardCharsets.UTF_8));
        }
    }
}
