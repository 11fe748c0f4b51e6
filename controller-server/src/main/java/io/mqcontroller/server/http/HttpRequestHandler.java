package io.mqcontroller.server.http;

import static io.mqcontroller.shared.log.Quoted.quoted;

import io.mqcontroller.server.access.Caller;
import io.mqcontroller.server.http.HttpPage.Answer;
import io.mqcontroller.server.http.HttpPage.Query;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.QueryStringDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves the requests of one HTTP connection in their order, and closes it if no complete request comes in time. Pages are
 * rendered by a worker thread; calls are asynchronous.
 */
final class HttpRequestHandler extends SimpleChannelInboundHandler<FullHttpRequest> {
    private static final Logger LOG = LoggerFactory.getLogger(HttpRequestHandler.class);
    private static final long REQUEST_TIMEOUT_MS = 10_000;
    private static final long IDLE_TIMEOUT_MS = 60_000;
    private static final int MAX_WAITING_REQUESTS = 16;
    private static final int MAX_WAITING_BYTES = 16 << 10;
    private static final int MAX_PARAMETERS = 32;
    private static final int BYTES_PER_ENTRY = 128;

    private final HttpSite site;
    private final HttpDoor door;
    private final Executor worker;
    private final Deque<HttpCall.Request> waiting = new ArrayDeque<>();
    private boolean answering;
    private ScheduledFuture<?> deadline;

    HttpRequestHandler(HttpSite site, HttpDoor door, Executor worker) {
        this.site = site;
        this.door = door;
        this.worker = worker;
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        closeUnlessAskedWithin(context, REQUEST_TIMEOUT_MS);
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        deadline.cancel(false);
        waiting.clear();
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, FullHttpRequest message) {
        closeUnlessAskedWithin(context, IDLE_TIMEOUT_MS);
        if (!message.decoderResult().isSuccess()) {
            write(context, false, Answer.text(400, "not an HTTP request\n"));
            context.close();
            return;
        }
        HttpCall.Request request = request(message, door.callers().apply(context.channel()));
        boolean tooMuch = !waiting.isEmpty()
                && bytesOf(request)
                                + waiting.stream()
                                        .mapToInt(HttpRequestHandler::bytesOf)
                                        .sum()
                        > MAX_WAITING_BYTES;
        if (tooMuch || waiting.size() == MAX_WAITING_REQUESTS) {
            context.close();
        } else {
            waiting.add(request);
            answerNext(context);
        }
    }

    /** The memory that a request takes, about. */
    private static int bytesOf(HttpCall.Request request) {
        return request.path().length()
                + request.body().length()
                + Stream.concat(request.headers().entrySet().stream(), request.parameters().entrySet().stream())
                        .mapToInt(entry -> BYTES_PER_ENTRY
                                + entry.getKey().length()
                                + entry.getValue().length())
                        .sum();
    }

    private static HttpCall.Request request(FullHttpRequest message, Caller caller) {
        QueryStringDecoder uri = new QueryStringDecoder(message.uri(), StandardCharsets.UTF_8, true, MAX_PARAMETERS);
        Map<String, String> parameters = new TreeMap<>();
        uri.parameters().forEach((name, values) -> parameters.put(name, values.get(0)));
        Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        message.headers().forEach(header -> headers.putIfAbsent(header.getKey(), header.getValue()));
        return new HttpCall.Request(
                message.method().name(),
                uri.path(),
                parameters,
                headers,
                message.content().toString(StandardCharsets.UTF_8),
                caller);
    }

    private void answerNext(ChannelHandlerContext context) {
        HttpCall.Request request = answering ? null : waiting.poll();
        if (request == null) {
            return;
        }
        answering = true;
        boolean reads = request.method().equals("GET") || request.method().equals("HEAD");
        HttpCall call = site.callFor(request.path());
        HttpPage page = site.pages().get(request.path());
        Optional<Answer> instead = door.guard().refusal(request);
        if (instead.isPresent()) {
            done(context, request, instead.get());
        } else if (call != null) {
            call(context, call, request);
        } else if (page == null) {
            done(context, request, Answer.text(404, "page not found; available paths: " + site.paths() + "\n"));
        } else if (!reads) {
            done(context, request, Answer.ONLY_READS);
        } else {
            show(context, page, request);
        }
    }

    private void call(ChannelHandlerContext context, HttpCall call, HttpCall.Request request) {
        CompletionStage<Answer> answer;
        try {
            answer = call.answer(request);
        } catch (RuntimeException e) {
            done(context, request, failed(request.path(), e));
            return;
        }
        answer.whenComplete(
                (made, failure) -> done(context, request, failure == null ? made : failed(request.path(), failure)));
    }

    private void show(ChannelHandlerContext context, HttpPage page, HttpCall.Request request) {
        Query query = new Query(request.header("Accept"), request.parameters().containsKey("verbose"));
        try {
            worker.execute(() -> done(context, request, answer(page, query, request.path())));
        } catch (RejectedExecutionException e) {
            done(context, request, Answer.text(503, "too many requests are pending; try again later\n"));
            context.close();
        }
    }

    private static Answer answer(HttpPage page, Query query, String path) {
        try {
            return page.answer(query);
        } catch (RuntimeException e) {
            return failed(path, e);
        }
    }

    private static Answer failed(String path, Throwable cause) {
        LOG.atWarn().addKeyValue("path", path).setCause(cause).log("event=http_page_failed");
        return Answer.text(500, "cannot generate this page; see the controller's log\n");
    }

    /** Goes on with the next request when the other side has taken this answer: it may read nothing. From any thread. */
    private void done(ChannelHandlerContext context, HttpCall.Request request, Answer answer) {
        if (!context.executor().inEventLoop()) {
            context.executor().execute(() -> done(context, request, answer));
            return;
        }
        write(context, request.method().equals("HEAD"), answer).addListener(written -> {
            answering = false;
            answerNext(context);
        });
    }

    private static ChannelFuture write(ChannelHandlerContext context, boolean head, Answer answer) {
        FullHttpResponse response = new DefaultFullHttpResponse(
                HttpVersion.HTTP_1_1,
                HttpResponseStatus.valueOf(answer.status()),
                head ? Unpooled.EMPTY_BUFFER : Unpooled.wrappedBuffer(answer.body()));
        response.headers()
                .set(HttpHeaderNames.CONTENT_TYPE, answer.contentType())
                .set(HttpHeaderNames.CACHE_CONTROL, HttpHeaderValues.NO_STORE)
                .set("X-Content-Type-Options", "nosniff")
                // Other sites can neither embed nor read it, whatever type they take it for.
                .set("X-Frame-Options", "DENY")
                .set("Cross-Origin-Resource-Policy", "same-origin");
        if (answer.status() != 304) {
            response.headers().setInt(HttpHeaderNames.CONTENT_LENGTH, answer.body().length);
        }
        answer.headers().forEach((name, value) -> response.headers().set(name, value));
        return context.writeAndFlush(response).addListener(ChannelFutureListener.CLOSE_ON_FAILURE);
    }

    private void closeUnlessAskedWithin(ChannelHandlerContext context, long timeoutMs) {
        if (deadline != null) {
            deadline.cancel(false);
        }
        deadline = context.executor().schedule(() -> context.close(), timeoutMs, TimeUnit.MILLISECONDS);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        LOG.atDebug()
                .addKeyValue("remote", context.channel().remoteAddress())
                .addKeyValue("cause", quoted(cause.toString()))
                .log("event=http_connection_failed");
        context.close();
    }
}
