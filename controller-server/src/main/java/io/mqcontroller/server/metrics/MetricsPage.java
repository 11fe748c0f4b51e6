package io.mqcontroller.server.metrics;

import io.mqcontroller.server.http.HttpPage;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.function.UnaryOperator;

/** Serves all metrics: in OpenMetrics format to clients that accept it, else in Prometheus' older text format. */
public final class MetricsPage implements HttpPage {
    private static final String OPEN_METRICS = "application/openmetrics-text; version=1.0.0; charset=utf-8";
    static final String TEXT = "text/plain; version=0.0.4; charset=utf-8";

    private final UnaryOperator<String> scrape;

    /** @param scrape makes the page for a content type */
    MetricsPage(UnaryOperator<String> scrape) {
        this.scrape = scrape;
    }

    @Override
    public Answer answer(Query query) {
        boolean openMetrics = query.accept().toLowerCase(Locale.ROOT).contains("application/openmetrics-text");
        String contentType = openMetrics ? OPEN_METRICS : TEXT;
        return new Answer(200, contentType, scrape.apply(contentType).getBytes(StandardCharsets.UTF_8));
    }
}
