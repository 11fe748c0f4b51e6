package io.mqcontroller.agent.kubernetes;

import com.alibaba.fastjson2.JSONArray;
import com.alibaba.fastjson2.JSONObject;
import io.mqcontroller.shared.net.Addresses;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * Chooses the address under which a master registers. Nodes keep an established connection on a lost Pod, and many clients never
 * close one that times out. Consecutive epochs therefore use different ports, so that the next route gives clients a new connection.
 *
 * @param ports how many consecutive ports lead to the master
 */
@NullMarked
record ServiceAddress(String host, int firstPort, int ports) {
    /** Empty for an empty text. */
    static Optional<ServiceAddress> parse(String address, int ports) {
        return address.isEmpty()
                ? Optional.empty()
                : Optional.of(new ServiceAddress(Addresses.machine(address), Addresses.port(address), ports));
    }

    /**
     * Prefers the cluster IP to the Service's DNS name. A consumer introduces itself on a new connection only if its route has that
     * connection's IP address, and otherwise receives nothing until its next heartbeat.
     *
     * @param advertised replaces the cluster IP and the first port, unless it is empty
     */
    static Optional<ServiceAddress> of(JSONObject service, String advertised) {
        JSONObject spec = service.getJSONObject("spec");
        String clusterIp = Objects.requireNonNullElse(spec.getString("clusterIP"), "None");
        if (clusterIp.equals("None")) {
            return parse(advertised, 1);
        }
        JSONArray ports = spec.getJSONArray("ports");
        int count = 1;
        while (count < ports.size()
                && ("alternate-" + count).equals(ports.getJSONObject(count).getString("name"))) {
            count++;
        }
        return parse(
                advertised.isEmpty() ? clusterIp + ":" + ports.getJSONObject(0).getIntValue("port") : advertised,
                count);
    }

    String inEpoch(int epoch) {
        return host + ":" + (firstPort + Math.floorMod(epoch - 1, ports));
    }
}
