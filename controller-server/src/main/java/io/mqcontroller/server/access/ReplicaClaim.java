package io.mqcontroller.server.access;

/**
 * The replica for which a request says that it speaks.
 *
 * @param cluster empty if the request names none
 * @param address empty if the request names none
 */
public record ReplicaClaim(String cluster, String brokerName, long brokerId, String address) {
    /** Of a request that names no replica. */
    public static final ReplicaClaim NONE = new ReplicaClaim("", "", 0, "");
}
