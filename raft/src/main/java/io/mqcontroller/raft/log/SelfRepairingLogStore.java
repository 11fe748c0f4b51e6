package io.mqcontroller.raft.log;

import static io.mqcontroller.shared.log.Quoted.quoted;

import io.mqcontroller.raft.core.RecoveredState;
import java.io.IOException;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A {@link LogStore} that replaces itself when it is found damaged at start. The damaged files are kept aside, and an
 * empty store takes their place and records the loss: the member gets everything back from the leader, and has no vote
 * until then. Damage that is found later ends the process, and is found again at the next start. Where no other member
 * has a copy, a damaged store is only refused.
 */
public final class SelfRepairingLogStore extends ForwardingLogStore implements NumberedStore {
    private static final Logger LOG = LoggerFactory.getLogger(SelfRepairingLogStore.class);

    private final Path directory;
    private final StoreOwner owner;
    private final StoreReplacement replacement;
    private final boolean othersHaveCopies;
    private volatile RocksLogStore store;

    private SelfRepairingLogStore(Path directory, StoreOwner owner, boolean othersHaveCopies) throws IOException {
        this.directory = directory;
        this.othersHaveCopies = othersHaveCopies;
        this.owner = owner;
        this.replacement = new StoreReplacement(directory, owner);
        this.store = openOrReplace();
    }

    /**
     * Opens the store in {@code directory}, makes it if there is none, replaces it if it is damaged.
     *
     * @param othersHaveCopies whether there are other members to get everything back from
     * @throws DamagedStoreException if it is damaged and no other member has a copy; the message shows the way out
     * @throws ForeignStoreException if it is another cluster's, member's, or version's
     * @throws IOException if another process has it open, or the disk fails
     */
    public static SelfRepairingLogStore open(Path directory, StoreOwner owner, boolean othersHaveCopies)
            throws IOException {
        return new SelfRepairingLogStore(directory, owner, othersHaveCopies);
    }

    private RocksLogStore openOrReplace() throws IOException {
        if (replacement.isUnderWay()) {
            return replacement.finish();
        }
        try {
            RocksLogStore opened = RocksLogStore.open(directory, owner);
            replacement.remember(opened);
            return opened;
        } catch (DamagedStoreException damaged) {
            return replace(damaged);
        }
    }

    private RocksLogStore replace(DamagedStoreException damaged) throws IOException {
        if (!othersHaveCopies) {
            throw new DamagedStoreException(
                    damaged.getMessage() + "\nNo other member has a copy. To start with an empty store: mv " + directory
                            + " "
                            + directory
                            + ".lost, then restart. Brokers register again and keep their ids and data.",
                    damaged);
        }
        Path aside = replacement.begin(damaged.getMessage());
        LOG.atError()
                .addKeyValue("kept_at", aside)
                .addKeyValue("what", quoted(damaged.getMessage()))
                .addKeyValue(
                        "now",
                        quoted("the store is being restored from the leader; this member does not vote until"
                                + " then"))
                .log("event=store_damaged");
        return replacement.finish();
    }

    @Override
    protected RocksLogStore store() {
        return store;
    }

    /** The store's incarnation; a store that replaces a damaged one has the same. */
    @Override
    public long incarnation() {
        return store.incarnation();
    }

    /**
     * The numbers that the store knows; a store that replaces a damaged one has another number of its own, and tells
     * that it is a replacement.
     */
    @Override
    public KnownStores knownStores() {
        return store.knownStores();
    }

    @Override
    public String rememberFirstMembers(String told) throws IOException {
        return store.rememberFirstMembers(told);
    }

    @Override
    public RecoveredState recover() throws IOException {
        try {
            return store.recover();
        } catch (DamagedStoreException damaged) {
            store.close();
            store = replace(damaged);
            return store.recover();
        }
    }
}
