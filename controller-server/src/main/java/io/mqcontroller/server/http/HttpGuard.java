package io.mqcontroller.server.http;

import io.mqcontroller.server.http.HttpPage.Answer;
import java.util.Optional;

/**
 * Decides who may see what, before a page is made and again before a stream sends events. Called on event loops: implementations return
 * at once.
 */
@FunctionalInterface
public interface HttpGuard {
    /** Lets everybody see everything. */
    HttpGuard NONE = request -> Optional.empty();

    /** The answer that is given instead; empty if the request is served. */
    Optional<Answer> refusal(HttpCall.Request request);
}
