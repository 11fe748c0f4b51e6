package io.mqcontroller.screens;

import static io.mqcontroller.screens.GroupJsonReader.find;
import static io.mqcontroller.screens.GroupJsonReader.textOr;

import java.io.IOException;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** Calls the console's API on one controller, as its page does, and reduces the responses to claims. */
record ConsoleScreen(ScriptedCluster cluster, int controller, Claims claims) {

    void read() throws IOException, InterruptedException {
        JsonNode state = readGroups();
        GroupJsonReader.readSummary(state.path("summary").path("problems"), about("state", Claims.CLUSTER));
        about("state", Claims.CLUSTER)
                .says(
                        "controllers",
                        state.path("controllers")
                                .valueStream()
                                .filter(node -> node.path("answers").asBoolean(false))
                                .count());
        for (String host : ScriptedCluster.HOSTS) {
            JsonNode selected = get("places?machine=" + host).path("data").path("selected");
            for (ScriptedGroup group : cluster.groups) {
                if (group.brokers.stream().anyMatch(broker -> broker.host.equals(host))) {
                    for (String what : List.of("messages", "writes")) {
                        about("places", group.name)
                                .says(
                                        "keeps " + what + " without " + host,
                                        textOr(find(selected.path(what), group).path("verdict"), "yes"));
                    }
                }
            }
        }
    }

    void readWithoutLeader() throws IOException, InterruptedException {
        JsonNode problems = readGroups().path("summary").path("problems");
        about("state", Claims.CLUSTER)
                .says("anything looks good", problems.path("code").asString().equals("ALL_WELL"));
        for (JsonNode machine : get("places").path("data").path("machines")) {
            int kept = machine.path("messages").path("yes").asInt()
                    + machine.path("writes").path("yes").asInt();
            about("places", Claims.CLUSTER).says("anything looks good", kept > 0);
        }
    }

    /** Reads each group's row and page, and returns the state. */
    private JsonNode readGroups() throws IOException, InterruptedException {
        JsonNode response = get("state");
        about("state", Claims.CLUSTER)
                .says("leader", textOr(response.path("source").path("leader"), "none"));
        for (ScriptedGroup group : cluster.groups) {
            GroupJsonReader.read(find(response.path("data").path("groups"), group), about("state", group.name));
            JsonNode page = get("group?cluster=" + ScriptedCluster.NAME + "&group=" + group.name);
            GroupJsonReader.read(page.path("data").path("group"), about("group", group.name));
        }
        return response.path("data");
    }

    private Claims.About about(String route, String subject) {
        return claims.of("the console's " + route + " on n" + controller, subject);
    }

    private JsonNode get(String route) throws IOException, InterruptedException {
        return GroupJsonReader.parse(cluster.controllers.page(controller, "/api/v1/" + route));
    }
}
