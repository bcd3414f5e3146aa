package io.skep.drivers.jclouds;

import io.skep.drivers.contract.DriverContract.Killed;
import io.skep.plans.remote.RemoteException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/** A {@link NodeService} that simulates a killed process after a given number of mutating calls. */
record CrashingNodeService(NodeService delegate, AtomicInteger remaining) implements NodeService {

    private void countDown(String action) {
        if (remaining.decrementAndGet() == 0) {
            throw new Killed(action);
        }
    }

    @Override
    public List<CloudNode> list() throws RemoteException, InterruptedException {
        return delegate.list();
    }

    @Override
    public List<String> check(JcloudsSettings settings) throws RemoteException, InterruptedException {
        return delegate.check(settings);
    }

    @Override
    public Optional<String> fault(String id) throws RemoteException, InterruptedException {
        return delegate.fault(id);
    }

    @Override
    public void create(String name, Map<String, String> metadata, String userData, JcloudsSettings settings)
            throws RemoteException, InterruptedException {
        delegate.create(name, metadata, userData, settings);
        countDown("create " + name);
    }

    @Override
    public void start(String id) throws RemoteException, InterruptedException {
        delegate.start(id);
        countDown("start " + id);
    }

    @Override
    public void destroy(String id) throws RemoteException, InterruptedException {
        delegate.destroy(id);
        countDown("destroy " + id);
    }
}
