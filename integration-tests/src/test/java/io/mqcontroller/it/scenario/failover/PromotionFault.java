package io.mqcontroller.it.scenario.failover;

import com.sun.jdi.Bootstrap;
import com.sun.jdi.ClassNotLoadedException;
import com.sun.jdi.IncompatibleThreadStateException;
import com.sun.jdi.InvalidTypeException;
import com.sun.jdi.Method;
import com.sun.jdi.VMDisconnectedException;
import com.sun.jdi.VirtualMachine;
import com.sun.jdi.connect.AttachingConnector;
import com.sun.jdi.connect.Connector;
import com.sun.jdi.connect.IllegalConnectorArgumentsException;
import com.sun.jdi.event.BreakpointEvent;
import com.sun.jdi.event.Event;
import com.sun.jdi.event.EventSet;
import com.sun.jdi.request.BreakpointRequest;
import com.sun.jdi.request.EventRequest;
import java.io.IOException;
import java.util.Map;

/**
 * Makes every promotion of a running broker fail, until it is closed. It attaches as a debugger and has RocketMQ's {@code
 * changeToMaster} return false, as that method does for an epoch that it rejects. The product needs no hook for this.
 */
final class PromotionFault implements AutoCloseable {
    private static final String HOST = "127.0.0.1";
    private static final String HA_SERVICE = "org.apache.rocketmq.store.ha.autoswitch.AutoSwitchHAService";

    private final VirtualMachine broker;

    /** @param port of a broker that was started with {@link #jvmOption} */
    PromotionFault(int port) throws IOException, IllegalConnectorArgumentsException {
        AttachingConnector connector = Bootstrap.virtualMachineManager().attachingConnectors().stream()
                .filter(one -> one.transport().name().equals("dt_socket"))
                .findFirst()
                .orElseThrow();
        Map<String, Connector.Argument> arguments = connector.defaultArguments();
        arguments.get("hostname").setValue(HOST);
        arguments.get("port").setValue(Integer.toString(port));
        broker = connector.attach(arguments);
        Method changeToMaster = broker.classesByName(HA_SERVICE)
                .get(0)
                .methodsByName("changeToMaster")
                .get(0);
        BreakpointRequest breakpoint = broker.eventRequestManager().createBreakpointRequest(changeToMaster.location());
        breakpoint.setSuspendPolicy(EventRequest.SUSPEND_EVENT_THREAD);
        breakpoint.enable();
        Thread thread = new Thread(this::failEachCall, "promotion-fault");
        thread.setDaemon(true);
        thread.start();
    }

    static String jvmOption(int port) {
        return "-agentlib:jdwp=transport=dt_socket,server=y,suspend=n,address=" + HOST + ":" + port;
    }

    private void failEachCall() {
        try {
            while (true) {
                EventSet events = broker.eventQueue().remove();
                for (Event event : events) {
                    if (event instanceof BreakpointEvent call) {
                        call.thread().forceEarlyReturn(broker.mirrorOf(false));
                    }
                }
                events.resume();
            }
        } catch (VMDisconnectedException closed) {
            // The fault is over.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (InvalidTypeException | ClassNotLoadedException | IncompatibleThreadStateException e) {
            throw new IllegalStateException("changeToMaster could not be made to fail", e);
        }
    }

    @Override
    public void close() {
        broker.dispose();
    }
}
