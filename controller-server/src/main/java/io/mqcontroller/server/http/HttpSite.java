package io.mqcontroller.server.http;

import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The handlers of a server by path: pages and calls. A path has one handler. A call whose path ends with a slash, but
 * that of the root, also handles what is directly below.
 */
public record HttpSite(Map<String, HttpPage> pages, Map<String, HttpCall> calls) {
    public HttpSite {
        pages = Map.copyOf(pages);
        calls = Map.copyOf(calls);
    }

    /** A site with pages only. */
    public static HttpSite of(Map<String, HttpPage> pages) {
        return new HttpSite(pages, Map.of());
    }

    /** Both sites together. */
    public HttpSite with(HttpSite other) {
        return new HttpSite(both(pages, other.pages), both(calls, other.calls));
    }

    /** The call for this path, or null. */
    HttpCall callFor(String path) {
        HttpCall exact = calls.get(path);
        String folder = path.substring(0, path.lastIndexOf('/') + 1);
        return exact != null || folder.length() <= 1 ? exact : calls.get(folder);
    }

    SortedSet<String> paths() {
        SortedSet<String> paths = new TreeSet<>(pages.keySet());
        paths.addAll(calls.keySet());
        return paths;
    }

    private static <T> Map<String, T> both(Map<String, T> one, Map<String, T> other) {
        Map<String, T> both = new TreeMap<>(one);
        both.putAll(other);
        return both;
    }
}
