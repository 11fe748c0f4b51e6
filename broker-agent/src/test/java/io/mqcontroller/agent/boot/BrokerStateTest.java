package io.mqcontroller.agent.boot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mqcontroller.shared.broker.BrokerState;
import java.io.File;
import java.lang.reflect.Modifier;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.client.rebalance.RebalanceLockManager;
import org.apache.rocketmq.common.ConfigManager;
import org.apache.rocketmq.remoting.protocol.RemotingSerializable;
import org.apache.rocketmq.store.DefaultMessageStore;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Searches RocketMQ's jars for state that {@link BrokerState} does not list, whichever feature would create it. */
@NullMarked
@Tag("stores")
class BrokerStateTest {
    @Test
    void everyConfigManagerAndEveryClassOfTheBrokerWithATableIsListed() throws Exception {
        List<Class<?>> stateful = new ArrayList<>();
        classesBeside(DefaultMessageStore.class).stream()
                .filter(ConfigManager.class::isAssignableFrom)
                .forEach(stateful::add);
        classesBeside(BrokerController.class).stream()
                .filter(type -> ConfigManager.class.isAssignableFrom(type) || keepsTable(type))
                .forEach(stateful::add);

        assertTrue(stateful.contains(RebalanceLockManager.class));
        assertEquals(
                List.of(), stateful.stream().filter(type -> !isListed(type)).toList(), "add these to BrokerState");
    }

    @Test
    void aNewFileIsNotTakenForAListedOne() {
        assertEquals(Optional.of(BrokerState.TOPICS), BrokerState.ofFile(Path.of("config/topics.json.bak")));
        assertEquals(Optional.of(BrokerState.FILTER_BITMAPS), BrokerState.ofFile(Path.of("consumequeue_ext/t/0/0")));
        assertEquals(Optional.empty(), BrokerState.ofFile(Path.of("config/topicsV3.json")));
        assertEquals(Optional.empty(), BrokerState.ofFile(Path.of("index_rocksdb/CURRENT")));
    }

    /** Contexts and serialized forms only carry what other classes keep. */
    private static boolean keepsTable(Class<?> type) {
        return !type.getName().matches(".*Context(\\$Builder)?")
                && !RemotingSerializable.class.isAssignableFrom(type)
                && Arrays.stream(type.getDeclaredFields())
                        .filter(field -> !field.isSynthetic() && !Modifier.isStatic(field.getModifiers()))
                        .anyMatch(field -> Map.class.isAssignableFrom(field.getType())
                                || field.getType().getSimpleName().endsWith("Cache"));
    }

    private static boolean isListed(@Nullable Class<?> type) {
        return type != null
                && (Arrays.stream(BrokerState.values())
                                .anyMatch(item -> item.classes().contains(type.getSimpleName()))
                        || isListed(type.getSuperclass())
                        || isListed(type.getEnclosingClass()));
    }

    private static List<Class<?>> classesBeside(Class<?> known) throws Exception {
        List<Class<?>> classes = new ArrayList<>();
        try (JarFile jar = new JarFile(new File(
                known.getProtectionDomain().getCodeSource().getLocation().toURI()))) {
            for (String file : jar.stream()
                    .map(JarEntry::getName)
                    .filter(name -> name.endsWith(".class"))
                    .toList()) {
                classes.add(Class.forName(file.replace(".class", "").replace('/', '.'), false, known.getClassLoader()));
            }
        }
        return classes;
    }
}
