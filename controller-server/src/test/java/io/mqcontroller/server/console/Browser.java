package io.mqcontroller.server.console;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import org.jspecify.annotations.NullMarked;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Calls the API of one controller's console as its page does, and keeps the session's cookie. */
@NullMarked
public final class Browser {
    private static final HttpClient CLIENT =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private final String origin;
    private String cookie = "";
    private String cursor = "";

    /** Holds a response. */
    public record Response(int status, JsonNode json) {
        /** Fails unless the call has succeeded. */
        public JsonNode data() {
            assertEquals(200, status, json::toString);
            return json.get("data");
        }

        /** The status with the code of the error, or of the action's result. */
        public String outcome() {
            return status + " "
                    + json.at(status == 200 ? "/data/code" : "/error/code").asString();
        }
    }

    public Browser(int port) {
        origin = "http://127.0.0.1:" + port;
    }

    /** Reads JSON in which single quotes stand for double ones. */
    public static JsonNode json(String text) {
        return JsonMapper.shared().readTree(text.replace('\'', '"'));
    }

    public Response get(String route) throws IOException, InterruptedException {
        return send("GET", route, "", origin);
    }

    /** What has changed since this browser's last poll. */
    public JsonNode poll() throws IOException, InterruptedException {
        JsonNode data = get("state?after=" + cursor).data();
        cursor = data.get("cursor").asString();
        return data;
    }

    /** @param body with single quotes for double ones */
    public Response post(String route, String body) throws IOException, InterruptedException {
        return send("POST", route, body, origin);
    }

    public Browser signIn(String name, String password) throws IOException, InterruptedException {
        post("session", "{'name':'" + name + "','password':'" + password + "'}").data();
        return this;
    }

    /** @param from the origin of the page that sends the request */
    public Response send(String method, String route, String body, String from)
            throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create(origin + "/api/v1/" + route))
                .headers("Origin", from, "Content-Type", "application/json", "Cookie", cookie)
                .method(method, BodyPublishers.ofString(body.replace('\'', '"')))
                .build();
        HttpResponse<String> response = CLIENT.send(request, BodyHandlers.ofString());
        // The cookie of an ended session is kept, as a copy of it would be.
        response.headers()
                .firstValue("Set-Cookie")
                .filter(value -> !value.contains("Max-Age=0"))
                .ifPresent(value -> cookie = value.split(";", -1)[0]);
        return new Response(response.statusCode(), JsonMapper.shared().readTree(response.body()));
    }
}
