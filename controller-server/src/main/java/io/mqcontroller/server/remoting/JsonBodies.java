package io.mqcontroller.server.remoting;

import io.mqcontroller.controller.api.RoleView;
import io.mqcontroller.controller.state.BrokerGroup;
import io.mqcontroller.controller.state.BrokerId;
import io.mqcontroller.controller.state.Limits;
import io.mqcontroller.controller.state.Replica;
import io.mqcontroller.controller.state.SyncStateSet;
import io.mqcontroller.server.port.BadRequestException;
import io.mqcontroller.wire.remoting.Json;
import io.netty.buffer.ByteBuf;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/**
 * Reads and writes the JSON bodies of RocketMQ's protocol. Members are sorted by name; keys of maps are quoted, which
 * RocketMQ's readers accept too.
 */
public final class JsonBodies {
    /** Far more than any group has; keeps strangers from filling an entry of the log. */
    private static final int MAX_SET_SIZE = 1000;

    private JsonBodies() {}

    /** Body of 1001, 1003, 1004 and 1008. */
    public static byte[] syncStateSet(SyncStateSet set) {
        return write(json -> {
            writeMembers(json, set);
            json.writeNumberProperty("syncStateSetEpoch", set.epoch());
        });
    }

    /** Body of 1002 without a new master: only the SyncStateSet in force. */
    static byte[] unchangedElection(SyncStateSet set) {
        return write(json -> writeMembers(json, set));
    }

    /**
     * Body of 1002 after an election, in both of the shapes that are read: brokers take {@code syncStateSet} and {@code
     * brokerMemberGroup}, {@code mqadmin} takes the whole for the member group itself.
     */
    static byte[] election(BrokerGroup group) {
        return write(json -> {
            writeAddresses(json, group);
            json.writeObjectPropertyStart("brokerMemberGroup");
            writeAddresses(json, group);
            writeNames(json, group);
            json.writeEndObject();
            writeNames(json, group);
            writeMembers(json, group.syncStateSet());
        });
    }

    /** Body of 1006. */
    static byte[] replicasInfo(List<RoleView> views) {
        return write(json -> {
            json.writeObjectPropertyStart("replicasInfoTable");
            for (RoleView view : views) {
                json.writeObjectPropertyStart(view.group().key().brokerName());
                writeReplicasInfo(json, view);
                json.writeEndObject();
            }
            json.writeEndObject();
        });
    }

    /** Reads the body of 1001. Ids that are null, fractions or texts are refused; unknown members are skipped. */
    static SyncStateSet readSyncStateSet(ByteBuf body) throws BadRequestException {
        SortedSet<BrokerId> members = null;
        long epoch = -1;
        try (JsonParser json = openObject(body)) {
            for (String name = json.nextName(); name != null; name = json.nextName()) {
                JsonToken value = json.nextToken();
                if (name.equals("syncStateSet")) {
                    members = readIds(json);
                } else if (name.equals("syncStateSetEpoch")) {
                    epoch = wholeNumber(json, value, 0, Integer.MAX_VALUE, "syncStateSetEpoch");
                } else {
                    json.skipChildren();
                }
            }
            expectEnd(json);
        } catch (JacksonException | IllegalStateException e) {
            throw new BadRequestException("the body is not the JSON of a SyncStateSet");
        }
        if (members == null || epoch < 0) {
            throw new BadRequestException("the body must have syncStateSet and syncStateSetEpoch");
        }
        return new SyncStateSet(members, (int) epoch);
    }

    /** Reads the body of 1006. */
    static List<String> readBrokerNames(ByteBuf body) throws BadRequestException {
        List<String> names = new ArrayList<>();
        try (JsonParser json = Json.parser(body)) {
            if (json.nextToken() != JsonToken.START_ARRAY) {
                throw new BadRequestException("the body must be a JSON array of broker names");
            }
            while (json.nextToken() != JsonToken.END_ARRAY) {
                if (json.currentToken() != JsonToken.VALUE_STRING || names.size() == Limits.MAX_NAMES) {
                    throw new BadRequestException(
                            "the body must contain only 1 to " + Limits.MAX_NAMES + " broker names");
                }
                names.add(json.getString());
            }
            expectEnd(json);
        } catch (JacksonException | IllegalStateException e) {
            throw new BadRequestException("the body is not a JSON array of broker names");
        }
        if (names.isEmpty()) {
            throw new BadRequestException("the body must name at least one broker group");
        }
        return names;
    }

    private static JsonParser openObject(ByteBuf body) throws BadRequestException {
        if (!body.isReadable()) {
            throw new BadRequestException("the body is missing");
        }
        JsonParser json = Json.parser(body);
        if (json.nextToken() != JsonToken.START_OBJECT) {
            json.close();
            throw new BadRequestException("the body must be a JSON object");
        }
        return json;
    }

    private static void expectEnd(JsonParser json) throws BadRequestException {
        if (json.nextToken() != null) {
            throw new BadRequestException("the body has data after the JSON value");
        }
    }

    private static SortedSet<BrokerId> readIds(JsonParser json) throws BadRequestException {
        if (json.currentToken() != JsonToken.START_ARRAY) {
            throw new BadRequestException("syncStateSet must be an array of broker ids");
        }
        SortedSet<BrokerId> ids = new TreeSet<>();
        while (json.nextToken() != JsonToken.END_ARRAY) {
            ids.add(new BrokerId(wholeNumber(json, json.currentToken(), 1, Long.MAX_VALUE, "an id in syncStateSet")));
            if (ids.size() > MAX_SET_SIZE) {
                throw new BadRequestException("syncStateSet must not have more than " + MAX_SET_SIZE + " members");
            }
        }
        return ids;
    }

    private static long wholeNumber(JsonParser json, JsonToken token, long lowest, long highest, String what)
            throws BadRequestException {
        long value = token == JsonToken.VALUE_NUMBER_INT ? json.getLongValue() : lowest - 1;
        if (value < lowest || value > highest) {
            throw new BadRequestException(what + " must be a whole number from " + lowest + " to " + highest);
        }
        return value;
    }

    private static void writeReplicasInfo(JsonGenerator json, RoleView view) {
        BrokerGroup group = view.group();
        writeReplicas(json, "inSyncReplicas", view, true);
        if (group.masterReplica().isPresent()) {
            json.writeStringProperty(
                    "masterAddress", group.masterReplica().get().address());
        }
        if (group.master().isPresent()) {
            json.writeNumberProperty("masterBrokerId", group.master().get().value());
        }
        json.writeNumberProperty("masterEpoch", group.masterEpoch());
        writeReplicas(json, "notInSyncReplicas", view, false);
        json.writeNumberProperty("syncStateSetEpoch", group.syncStateSet().epoch());
    }

    private static void writeReplicas(JsonGenerator json, String name, RoleView view, boolean inSync) {
        json.writeArrayPropertyStart(name);
        for (Replica replica : view.group().replicas().values()) {
            if (view.group().syncStateSet().contains(replica.id()) == inSync) {
                json.writeStartObject();
                json.writeBooleanProperty("alive", view.alive().getOrDefault(replica.id(), false));
                json.writeStringProperty("brokerAddress", replica.address());
                json.writeNumberProperty("brokerId", replica.id().value());
                json.writeStringProperty("brokerName", view.group().key().brokerName());
                json.writeEndObject();
            }
        }
        json.writeEndArray();
    }

    private static void writeAddresses(JsonGenerator json, BrokerGroup group) {
        json.writeObjectPropertyStart("brokerAddrs");
        for (Replica replica : group.replicas().values()) {
            json.writeStringProperty(replica.id().toString(), replica.address());
        }
        json.writeEndObject();
    }

    private static void writeNames(JsonGenerator json, BrokerGroup group) {
        json.writeStringProperty("brokerName", group.key().brokerName());
        json.writeStringProperty("cluster", group.key().cluster());
    }

    private static void writeMembers(JsonGenerator json, SyncStateSet set) {
        json.writeArrayPropertyStart("syncStateSet");
        for (BrokerId id : set.members()) {
            json.writeNumber(id.value());
        }
        json.writeEndArray();
    }

    private static byte[] write(Content content) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(128);
        try (JsonGenerator json = Json.generator(bytes)) {
            json.writeStartObject();
            content.writeTo(json);
            json.writeEndObject();
        }
        return bytes.toByteArray();
    }

    private interface Content {
        void writeTo(JsonGenerator json);
    }
}
