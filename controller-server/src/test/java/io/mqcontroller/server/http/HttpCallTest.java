package io.mqcontroller.server.http;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.raft.transport.EventLoops;
import io.mqcontroller.server.http.HttpPage.Answer;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests asynchronous answers. */
class HttpCallTest {
    private static final int TIMEOUT_MS = 30_000;

    private final CompletableFuture<Answer> late = new CompletableFuture<>();
    private EventLoops loops;
    private HttpServer server;

    @BeforeEach
    void start() throws IOException {
        loops = EventLoops.start("http-test", 1);
        server = HttpServer.start(
                "127.0.0.1",
                0,
                loops,
                new HttpSite(
                        Map.of("/page", query -> Answer.text(200, "the page")),
                        Map.of("/late", request -> late, "/failing", request -> {
                            throw new IllegalStateException("made to fail");
                        })));
    }

    @AfterEach
    void stop() {
        server.close();
        loops.close();
    }

    @Test
    void aLateAnswerKeepsItsPlace() throws Exception {
        try (Socket socket = new Socket("127.0.0.1", server.port())) {
            socket.setSoTimeout(TIMEOUT_MS);
            socket.getOutputStream()
                    .write(("GET /late HTTP/1.1\r\nHost: x\r\n\r\nGET /failing HTTP/1.1\r\nHost: x\r\n\r\n"
                                    + "GET /page HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n")
                            .getBytes(StandardCharsets.US_ASCII));
            try (Socket another = ask("/page")) {
                readUntil(another, "the page");
            }
            late.complete(Answer.text(200, "late"));
            String all = new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            int first = all.indexOf("late");
            int second = all.indexOf("cannot generate");
            assertTrue(first > 0 && second > first && all.endsWith("the page"), all);
        }
    }

    private Socket ask(String path) throws IOException {
        Socket socket = new Socket();
        socket.connect(new InetSocketAddress("127.0.0.1", server.port()));
        socket.setSoTimeout(TIMEOUT_MS);
        socket.getOutputStream()
                .write(("GET " + path + " HTTP/1.1\r\nHost: x\r\n\r\n").getBytes(StandardCharsets.US_ASCII));
        return socket;
    }

    private static String readUntil(Socket socket, String end) throws IOException {
        StringBuilder text = new StringBuilder();
        InputStream in = socket.getInputStream();
        while (text.indexOf(end) < 0) {
            int next = in.read();
            assertTrue(next >= 0, "ended after " + text);
            text.append((char) next);
        }
        return text.toString();
    }
}
