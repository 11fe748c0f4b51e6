package io.mqcontroller.shared.broker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.EnumSet;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@NullMarked
class CentralKeysTest {
    private static String rejection(String key, String value) {
        return String.valueOf(assertThrows(IllegalArgumentException.class, () -> CentralKeys.require(key, value))
                .getMessage());
    }

    @ParameterizedTest
    @CsvSource({
        "fileReservedTime, ' 096 ', 96",
        "allAckInSyncStateSet, TRUE, true",
        "flushDiskType, sync_flush, SYNC_FLUSH",
        "masterLeaseMode, Strict, strict",
        "deleteWhen, 04;23, 04;23",
        "messageDelayLevel, 1s 5m 2h, 1s 5m 2h",
        "producerTimeoutMillis, 15000;orders:3000, 15000;orders:3000",
        "namesrvAddr, 'a:9876; b:9876;', a:9876;b:9876"
    })
    void aValueIsStoredAsTheBrokerSpellsIt(String key, String given, String stored) {
        assertEquals(stored, CentralKeys.require(key, given));
    }

    @ParameterizedTest
    @CsvSource({
        "fileReserveTime, 96, did you mean fileReservedTime?",
        "color, red, mqbroker -p",
        "'a b', 1, letters and digits",
        "fileReservedTime, 4d, whole number",
        "fileReservedTime, -1, from 0",
        "fileReservedTime, '', config unset",
        "sendMessageThreadPoolNums, 0, from 1",
        "cleanResourceInterval, 0, from 1",
        "topicQueueLockNum, 0, from 1",
        "haTransferBatchSize, 0, from 1",
        "slaveTimeout, 3, from 100",
        "haHousekeepingInterval, 20, from 2000",
        "maxMessageSize, 8, from 1024",
        "isolateLogEnable, true, one replica",
        "masterLeaseMillis, 100, 300 to 60000",
        "slaveReadEnable, yes, true or false",
        "flushDiskType, SYNC, SYNC_FLUSH or ASYNC_FLUSH",
        "deleteWhen, 24, hours of the day",
        "messageDelayLevel, 1s 5, delays",
        "namesrvAddr, 'a:9876,b:9876', semicolons",
        "regionId, ${REGION}, placeholder",
        "storePathRootDir, /tmp, where files are",
        "roleChangeCommand, /bin/true, code that the broker runs",
        "aclEnable, false, controls access",
        "brokerIP1, 10.0.0.1, identifies this replica",
        "brokerZone, east, one replica",
        "controllerAddr, a:9878, to the controllers",
        "metricsGrpcExporterTarget, a:4317, secret"
    })
    void aRejectionSaysWhatIsWrong(String key, String value, String words) {
        String rejection = rejection(key, value);
        assertTrue(rejection.contains(words), rejection);
    }

    @Test
    void aValueCannotAddALineOrHideText() {
        for (int character : List.of(0x0a, 0x1b, 0x85, 0x2028, 0x202e)) {
            assertTrue(rejection("regionId", "a" + Character.toString(character) + "b")
                    .contains("control character"));
        }
        assertTrue(rejection("regionId", "a".repeat(1_025)).contains("1024"));
    }

    @Test
    void aSecretIsNeitherStoredNorRepeated() {
        assertFalse(rejection("metricsLabel", "password:hunter2").contains("hunter2"));
        assertFalse(rejection("namesrvAddr", "http://user:hunter2@a").contains("hunter2"));
        assertFalse(rejection("metricsGrpcExporterHeader", "hunter2").contains("hunter2"));
    }

    @Test
    void onlyThreeClassesHaveCentralKeys() {
        EnumSet<KeyClass> classes = EnumSet.noneOf(KeyClass.class);
        KeyTable.keys().stream()
                .filter(CentralKeys::isCentral)
                .forEach(key -> classes.add(KeyClass.of(key).orElseThrow()));
        assertEquals(EnumSet.of(KeyClass.NOW, KeyClass.RESTART, KeyClass.GUARANTEE), classes);
    }
}
