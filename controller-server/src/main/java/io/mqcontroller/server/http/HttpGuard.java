package io.mqcontroller.server.http;

import io.mqcontroller.server.http.HttpPage.Answer;
import java.util.Optional;

/** Decides for each request who may see what. Called on event loops: implementations return at once. */
@FunctionalInterface
public interface HttpGuard {
    /** Lets everybody see everything. */
    HttpGuard NONE = request -> Optional.empty();

    /** The answer that is given instead; empty if the request is served. */
    Optional<Answer> refusal(HttpCall.Request request);
}
