package io.mqcontroller.mqctl.chart;

import java.io.IOException;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** Reads and creates the objects of one Kubernetes namespace. A resource is the plural of a kind of the core API, such as "secrets". */
interface Namespace {
    /** Empty if the object does not exist. */
    Optional<JsonNode> get(String resource, String name) throws IOException;

    /** Fails if the object exists, so it never overwrites one. */
    void create(String resource, JsonNode object) throws IOException;
}
