package io.mqcontroller.server.metrics;

import com.sun.management.OperatingSystemMXBean;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.binder.jvm.ClassLoaderMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmGcMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmThreadMetrics;
import io.micrometer.core.instrument.binder.system.FileDescriptorMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.core.instrument.binder.system.UptimeMetrics;
import io.micrometer.core.instrument.config.MeterFilter;
import io.micrometer.core.instrument.distribution.HistogramSnapshot;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.mqcontroller.server.http.HttpPage;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.ToDoubleFunction;

/**
 * The registry of all metrics. Gives them the prefix {@code mqcontroller_}, base units, buckets from 0.5 ms to 10 s, and a
 * help text each.
 */
public final class Metrics implements AutoCloseable {
    static final String PREFIX = "mqcontroller.";

    private static final Duration[] BUCKETS = {
        Duration.ofNanos(500_000),
        Duration.ofMillis(1),
        Duration.ofMillis(2),
        Duration.ofMillis(5),
        Duration.ofMillis(10),
        Duration.ofMillis(20),
        Duration.ofMillis(50),
        Duration.ofMillis(100),
        Duration.ofMillis(200),
        Duration.ofMillis(500),
        Duration.ofSeconds(1),
        Duration.ofSeconds(2),
        Duration.ofSeconds(5),
        Duration.ofSeconds(10)
    };

    private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private final JvmGcMetrics garbageCollection = new JvmGcMetrics();
    private final List<Runnable> refreshes = new CopyOnWriteArrayList<>();
    private final List<Consumer<StringBuilder>> texts = new CopyOnWriteArrayList<>();

    /**
     * Starts with the metrics of the process and its JVM.
     *
     * @param version of the product
     * @param store folder whose free room is shown
     */
    public Metrics(String version, Path store) {
        // Its name ends like a part of a histogram, which checkers of Prometheus' rules refuse.
        registry.config().meterFilter(MeterFilter.denyNameStartsWith("system.cpu.count"));
        // In nanoseconds, where Prometheus' rules want seconds: counted below instead.
        registry.config().meterFilter(MeterFilter.denyNameStartsWith("process.cpu.time"));
        new ClassLoaderMetrics().bindTo(registry);
        new JvmMemoryMetrics().bindTo(registry);
        garbageCollection.bindTo(registry);
        new JvmThreadMetrics().bindTo(registry);
        new ProcessorMetrics().bindTo(registry);
        new FileDescriptorMetrics().bindTo(registry);
        new UptimeMetrics().bindTo(registry);
        if (ManagementFactory.getOperatingSystemMXBean() instanceof OperatingSystemMXBean system) {
            FunctionCounter.builder("process.cpu", system, bean -> bean.getProcessCpuTime() / 1e9)
                    .description("User and system CPU time of this process.")
                    .baseUnit("seconds")
                    .register(registry);
        }
        Gauge.builder(PREFIX + "build.info", () -> 1)
                .description("Always 1. The labels are the versions of mqcontroller and Java.")
                .tag("version", version)
                .tag("java_version", Runtime.version().toString())
                .register(registry);
        gauge(
                "disk.free",
                "bytes",
                "Free space on the disk of controllerStorePath.",
                store,
                path -> path.toFile().getUsableSpace());
    }

    /** The page for {@code /metrics}. */
    public HttpPage page() {
        return new MetricsPage(this::scrape);
    }

    /** All metrics as of now, in Prometheus' text format. */
    public String text() {
        return scrape(MetricsPage.TEXT);
    }

    private String scrape(String contentType) {
        refreshes.forEach(Runnable::run);
        StringBuilder page = new StringBuilder();
        texts.forEach(text -> text.accept(page));
        // The library's part comes last, because it writes the line that ends OpenMetrics.
        return page.append(registry.scrape(contentType)).toString();
    }

    /** Adds a writer of {@link GaugeText}, which runs for each scrape, on its thread. */
    void addText(Consumer<StringBuilder> text) {
        texts.add(text);
    }

    /** The bound of the bucket that holds a timer's p99, or twice the last bound above all; empty without observations. */
    public OptionalLong p99Ms(String timer) {
        HistogramSnapshot observed = registry.get(PREFIX + timer).timer().takeSnapshot();
        if (observed.count() == 0) {
            return OptionalLong.empty();
        }
        return OptionalLong.of(Arrays.stream(observed.histogramCounts())
                .filter(bucket -> bucket.count() >= 0.99 * observed.count())
                .mapToLong(bucket -> (long) Math.ceil(bucket.bucket(TimeUnit.MILLISECONDS)))
                .findFirst()
                .orElse(2 * BUCKETS[BUCKETS.length - 1].toMillis()));
    }

    /** Adds an update that runs before each scrape, on its thread. */
    void beforeEachPage(Runnable refresh) {
        refreshes.add(refresh);
    }

    PrometheusMeterRegistry registry() {
        return registry;
    }

    /** Adds a gauge that is read at each scrape. Keeps {@code from} from being garbage collected. */
    <T> void gauge(String name, String unit, String help, T from, ToDoubleFunction<T> value, String... tags) {
        Gauge.builder(PREFIX + name, from, value)
                .description(help)
                .baseUnit(unit.isEmpty() ? null : unit)
                .tags(tags)
                .strongReference(true)
                .register(registry);
    }

    /** Adds a gauge with series that come and go. */
    MultiGauge multiGauge(String name, String unit, String help) {
        return MultiGauge.builder(PREFIX + name)
                .description(help)
                .baseUnit(unit.isEmpty() ? null : unit)
                .register(registry);
    }

    Counter counter(String name, String help, String... tags) {
        return Counter.builder(PREFIX + name).description(help).tags(tags).register(registry);
    }

    /** The counter of connections that this side closed, for one reason. */
    Counter rejected(String reason) {
        return counter("rejected", "Connections that this controller rejected or closed, by reason.", "reason", reason);
    }

    Timer timer(String name, String help, String... tags) {
        return Timer.builder(PREFIX + name)
                .description(help)
                .tags(tags)
                .serviceLevelObjectives(BUCKETS)
                .register(registry);
    }

    @Override
    public void close() {
        garbageCollection.close();
        registry.close();
    }
}
