package io.mqcontroller.mqctl.doctor;

import java.util.Map;
import java.util.OptionalDouble;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads numbers from metrics in Prometheus' text format, for which its Java client has no parser. Controllers of 0.7.0 report their
 * fsync latency and their limit of open files in no other form.
 */
final class MetricsText {
    private static final Pattern BUCKET = Pattern.compile("(\\w+)_bucket\\{le=\"([^\"]+)\"} (\\S+)");

    private final Map<String, Double> values = new TreeMap<>();
    private final Map<String, Map<Double, Double>> buckets = new TreeMap<>();

    MetricsText(String text) {
        text.lines().filter(line -> !line.startsWith("#")).forEach(line -> {
            Matcher bucket = BUCKET.matcher(line);
            int space = line.lastIndexOf(' ');
            if (bucket.matches()) {
                buckets.computeIfAbsent(bucket.group(1), name -> new TreeMap<>())
                        .put(number(bucket.group(2)), number(bucket.group(3)));
            } else if (space > 0 && line.indexOf('{') < 0) {
                values.put(line.substring(0, space), number(line.substring(space + 1)));
            }
        });
    }

    private static double number(String text) {
        return text.equals("+Inf") ? Double.POSITIVE_INFINITY : Double.parseDouble(text);
    }

    /** A metric without labels. */
    OptionalDouble value(String name) {
        Double value = values.get(name);
        return value == null || value.isNaN() ? OptionalDouble.empty() : OptionalDouble.of(value);
    }

    /** The bound below which this part of the observations is; empty without any. */
    OptionalDouble quantile(String histogram, double part) {
        Map<Double, Double> its = buckets.getOrDefault(histogram, Map.of());
        double all =
                its.values().stream().mapToDouble(Double::doubleValue).max().orElse(0);
        return all == 0
                ? OptionalDouble.empty()
                : its.entrySet().stream()
                        .filter(bucket -> bucket.getValue() >= all * part)
                        .mapToDouble(Map.Entry::getKey)
                        .findFirst();
    }
}
