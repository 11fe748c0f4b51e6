package io.mqcontroller.benchmark;

import io.mqcontroller.benchmark.FailoverTable.GrpcPause;
import io.mqcontroller.it.fault.Failover;
import io.mqcontroller.it.grpc.GrpcApplication;
import io.mqcontroller.it.grpc.GrpcCluster;
import java.util.List;

/** Measures how long the sends of gRPC producers pause when the master fails. */
record GrpcFailovers(GrpcCluster grpc, String group, FailoverTable table) {
    /** @param endNanos no run begins later */
    void measure(List<MeasuredFault> faults, int runs, long endNanos) {
        grpc.start();
        for (int run = 0; run < runs; run++) {
            for (MeasuredFault fault : faults) {
                if (System.nanoTime() > endNanos) {
                    return;
                }
                failOver(fault);
            }
        }
    }

    private void failOver(MeasuredFault fault) {
        List<GrpcApplication> applications = grpc.startApplications();
        Failover failover = new Failover(grpc.cluster(), fault.in(grpc.cluster(), null));
        failover.strike(() -> {});
        failover.awaitElection(60);
        grpc.awaitMoreSends(30);
        for (GrpcApplication application : applications) {
            GrpcPause pause = new GrpcPause(
                    application.longestPauseMsSince(failover.struckAtMs()),
                    application.failedSince(failover.struckAtMs()).size());
            System.out.println(group + ", " + fault + ", " + application + ": " + pause);
            table.addGrpc(group, fault, application.toString(), pause);
        }
        grpc.stopApplications();
        failover.heal(120);
    }
}
