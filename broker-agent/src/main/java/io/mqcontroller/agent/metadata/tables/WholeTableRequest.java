package io.mqcontroller.agent.metadata.tables;

import io.mqcontroller.agent.metadata.MasterRequests;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import org.apache.rocketmq.remoting.protocol.DataVersion;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RemotingSerializable;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.body.TopicConfigAndMappingSerializeWrapper;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Fetches a whole table in one response. RocketMQ's pages are void after each change, so a paged copy may never end. It is used only once
 * the single request has failed, as it does for a table that exceeds a frame.
 */
@NullMarked
final class WholeTableRequest<T> {
    /** Far fewer entries than fill a frame of 16 MiB. */
    private static final int SMALL = 30_000;

    private static final int PAGE_ENTRIES = 2_000;

    /** A master sorts its whole table for each page, and one that serves no pages sends all of it. */
    private static final long PAGE_TIMEOUT_MS = 30_000;

    private final int code;
    private final Class<T> type;
    private final Paging<T> paging;
    private volatile boolean paged;

    /** Names the header fields of a paged request and its response, and reads a page. */
    private record Paging<T>(
            String firstField,
            String limitField,
            String totalField,
            ToIntFunction<T> size,
            Function<T, DataVersion> version,
            BiConsumer<T, T> append) {}

    private WholeTableRequest(int code, Class<T> type, Paging<T> paging) {
        this.code = code;
        this.type = type;
        this.paging = paging;
    }

    static WholeTableRequest<TopicConfigAndMappingSerializeWrapper> ofTopics() {
        return new WholeTableRequest<>(
                RequestCode.GET_ALL_TOPIC_CONFIG,
                TopicConfigAndMappingSerializeWrapper.class,
                new Paging<>(
                        "topicSeq",
                        "maxTopicNum",
                        "totalTopicNum",
                        all -> all.getTopicConfigTable().size(),
                        TopicConfigAndMappingSerializeWrapper::getDataVersion,
                        (all, page) -> {
                            all.getTopicConfigTable().putAll(page.getTopicConfigTable());
                            all.getTopicQueueMappingDetailMap().putAll(page.getTopicQueueMappingDetailMap());
                        }));
    }

    static WholeTableRequest<GroupTable.Content> ofGroups() {
        return new WholeTableRequest<>(
                RequestCode.GET_ALL_SUBSCRIPTIONGROUP_CONFIG,
                GroupTable.Content.class,
                new Paging<>(
                        "groupSeq",
                        "maxGroupNum",
                        "totalGroupNum",
                        all -> all.subscriptionGroupTable.size(),
                        all -> all.dataVersion,
                        (all, page) -> {
                            all.subscriptionGroupTable.putAll(page.subscriptionGroupTable);
                            all.forbiddenTable.putAll(page.forbiddenTable);
                        }));
    }

    CompletableFuture<T> fetch(MasterRequests master) {
        boolean usePages = paged;
        paged = !usePages;
        CompletableFuture<T> table = usePages
                ? fetchPages(master, null)
                : master.fetch(code, body -> RemotingSerializable.decode(body, type));
        return table.thenApply(all -> {
            paged = usePages && paging.size().applyAsInt(all) > SMALL;
            return all;
        });
    }

    /** @param before the pages so far; null: none */
    private CompletableFuture<T> fetchPages(MasterRequests master, @Nullable T before) {
        int first = before == null ? 0 : paging.size().applyAsInt(before);
        RemotingCommand request = RemotingCommand.createRequestCommand(code, null);
        request.addExtField(paging.firstField(), Integer.toString(first));
        request.addExtField(paging.limitField(), Integer.toString(PAGE_ENTRIES));
        request.addExtField(
                "dataVersion",
                before == null ? "" : paging.version().apply(before).toJson());
        return master.send(request, PAGE_TIMEOUT_MS, response -> {
                    T all = join(before, RemotingSerializable.decode(master.bodyOf(response), type));
                    int size = paging.size().applyAsInt(all);
                    if (size >= totalIn(response)) {
                        return CompletableFuture.completedFuture(all);
                    } else if (size <= first) {
                        throw new IOException(master.address() + " changed a table while its pages were copied");
                    }
                    return fetchPages(master, all);
                })
                .thenCompose(rest -> rest);
    }

    /** After a change, the master sends the first page again. */
    private T join(@Nullable T before, T page) {
        if (before == null
                || !paging.version().apply(before).equals(paging.version().apply(page))) {
            return page;
        }
        paging.append().accept(before, page);
        return before;
    }

    /** 0 for a release without pages. */
    private int totalIn(RemotingCommand response) {
        Map<String, String> fields = response.getExtFields();
        return fields == null ? 0 : Integer.parseInt(fields.getOrDefault(paging.totalField(), "0"));
    }
}
