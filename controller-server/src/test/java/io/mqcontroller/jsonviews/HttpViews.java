package io.mqcontroller.jsonviews;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;

/** Sends requests as a browser does, and turns each response's status, content type and JSON into facts. */
public final class HttpViews {
    private final JsonFacts facts;
    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private String cookie = "";

    public HttpViews(JsonFacts facts) {
        this.facts = facts;
    }

    /** The case's words are the method, the path and optionally a body. */
    public void run(ViewCase source, int port) throws IOException, InterruptedException {
        HttpResponse<String> response = send(port, source.words());
        String type = response.headers().firstValue("Content-Type").orElse("").split(";")[0];
        facts.add(source, "status " + response.statusCode());
        facts.add(source, "content type " + type);
        if (type.equals("application/json")) {
            facts.addDocument(source, response.uri().getPath() + " " + response.statusCode(), response.body());
        }
    }

    /** Returns the body, and adds no facts. */
    public String get(int port, String path) throws IOException, InterruptedException {
        return send(port, List.of("GET", path)).body();
    }

    private HttpResponse<String> send(int port, List<String> words) throws IOException, InterruptedException {
        String origin = "http://127.0.0.1:" + port;
        HttpRequest.Builder request =
                HttpRequest.newBuilder(URI.create(origin + words.get(1))).header("Origin", origin);
        if (!cookie.isEmpty()) {
            request.header("Cookie", cookie);
        }
        if (words.size() > 2) {
            request.header("Content-Type", "application/json")
                    .method(words.get(0), HttpRequest.BodyPublishers.ofString(words.get(2)));
        } else {
            request.method(words.get(0), HttpRequest.BodyPublishers.noBody());
        }
        HttpResponse<String> response = client.send(request.build(), HttpResponse.BodyHandlers.ofString());
        response.headers().firstValue("Set-Cookie").ifPresent(value -> cookie = value.split(";")[0]);
        return response;
    }
}
