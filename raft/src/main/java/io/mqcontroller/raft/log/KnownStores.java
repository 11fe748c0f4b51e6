package io.mqcontroller.raft.log;

import io.mqcontroller.raft.core.NodeId;
import io.mqcontroller.raft.log.RocksDatabase.Cursor;
import io.mqcontroller.raft.log.RocksDatabase.Family;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Remembers the random number that identifies this store, and those of the other members' stores, as they were when
 * this member first met them. Kept in the store itself: a member that has lost its store comes with another number, and
 * every member that ever took anything from it notices that. Any thread.
 */
public final class KnownStores {
    /** More members than a cluster ever has: a limit, so that strangers can't fill the disk. */
    private static final int MAX_MEMBERS = 1_024;

    private static final byte[] OWN_KEY = "store-number".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] REPLACES_LOST_KEY = "replaces-lost".getBytes(StandardCharsets.US_ASCII);
    private static final String MEMBER_KEYS = "store-of/";

    private final RocksDatabase database;
    private final long ownNumber;
    private final Map<NodeId, Long> members = new TreeMap<>();
    private boolean replacesLost;

    KnownStores(RocksDatabase database) throws IOException {
        this.database = database;
        byte[] own = database.get(Family.IDENTITY, OWN_KEY);
        ownNumber = own == null ? makeOwn() : numberIn(own);
        replacesLost = database.get(Family.IDENTITY, REPLACES_LOST_KEY) != null;
        try (Cursor cursor = database.cursor(Family.IDENTITY)) {
            boolean more = cursor.seek(keyOf(""));
            while (more && nameIn(cursor.key()).startsWith(MEMBER_KEYS)) {
                NodeId member = new NodeId(nameIn(cursor.key()).substring(MEMBER_KEYS.length()));
                members.put(member, numberIn(cursor.value()));
                more = cursor.next();
            }
        }
    }

    private long makeOwn() throws IOException {
        long number = new SecureRandom().nextLong() | 1;
        put(OWN_KEY, number);
        return number;
    }

    /** The number of this store, never 0. A store of a version that knew no numbers is given one when it is opened. */
    public long ownNumber() {
        return ownNumber;
    }

    /**
     * Whether this store was made in the place of a damaged one, by a member that knows that and gives no vote before
     * it is whole again ({@link io.mqcontroller.raft.core.HardState#isRecovering}).
     */
    public synchronized boolean replacesLost() {
        return replacesLost;
    }

    synchronized void noteLoss() throws IOException {
        if (!replacesLost) {
            put(REPLACES_LOST_KEY, ownNumber);
            replacesLost = true;
        }
    }

    /**
     * Whether {@code member} was met with this store only, or never; then the store is remembered, durably. Blocks.
     *
     * @param replaces whether the store says that it takes the place of a damaged one: then it does
     */
    public synchronized boolean isStoreOf(NodeId member, long number, boolean replaces) throws IOException {
        Long known = members.get(member);
        if (known == null ? members.size() >= MAX_MEMBERS : known != number && !replaces) {
            return false;
        }
        if (!Long.valueOf(number).equals(known)) {
            put(keyOf(member.value()), number);
            members.put(member, number);
        }
        return true;
    }

    /** The numbers of the other members' stores. */
    public synchronized SortedMap<NodeId, Long> members() {
        return new TreeMap<>(members);
    }

    /** Replaces all remembered numbers in one durable write, to repair wrong ones. Blocks. */
    public synchronized void replaceMembers(Map<NodeId, Long> numbers) throws IOException {
        database.writeSynced(batch -> {
            for (NodeId member : members.keySet()) {
                batch.delete(database.handle(Family.IDENTITY), keyOf(member.value()));
            }
            for (Map.Entry<NodeId, Long> member : numbers.entrySet()) {
                batch.put(
                        database.handle(Family.IDENTITY), keyOf(member.getKey().value()), bytesOf(member.getValue()));
            }
        });
        members.clear();
        members.putAll(numbers);
    }

    private void put(byte[] key, long number) throws IOException {
        database.writeSynced(batch -> batch.put(database.handle(Family.IDENTITY), key, bytesOf(number)));
    }

    private static byte[] bytesOf(long number) {
        return ByteBuffer.allocate(Long.BYTES).putLong(number).array();
    }

    private static byte[] keyOf(String member) {
        return (MEMBER_KEYS + member).getBytes(StandardCharsets.UTF_8);
    }

    private static String nameIn(byte[] key) {
        return new String(key, StandardCharsets.UTF_8);
    }

    private long numberIn(byte[] value) throws DamagedStoreException {
        try {
            return ByteBuffer.wrap(value).getLong();
        } catch (BufferUnderflowException tooShort) {
            throw new DamagedStoreException(
                    "the store " + database.directory() + " has an unreadable store number", tooShort);
        }
    }
}
