package io.mqcontroller.jsonviews;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;

/** Sends HTTP requests, and turns each response's status, content type and JSON into facts. */
public final class HttpViews {
    private final JsonFacts facts;
    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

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

    private HttpResponse<String> send(int port, List<String> words) throws IOException, InterruptedException {
        HttpRequest.BodyPublisher body = words.size() > 2
                ? HttpRequest.BodyPublishers.ofString(words.get(2))
                : HttpRequest.BodyPublishers.noBody();
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + words.get(1)))
                .method(words.get(0), body)
                .build();
        return client.send(request, HttpResponse.BodyHandlers.ofString());
    }
}
