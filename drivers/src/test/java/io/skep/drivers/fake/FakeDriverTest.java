package io.skep.drivers.fake;

import io.skep.drivers.Driver;
import io.skep.drivers.HostTag;
import io.skep.drivers.contract.PoweredContract;
import io.skep.plans.apply.Ownership;
import io.skep.plans.resource.Address;
import io.skep.plans.text.value.Value.Entries;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

class FakeDriverTest extends PoweredContract {

    private final FakeMachines machines = new FakeMachines();

    @Override
    protected Driver driver() {
        return new FakeDriver(machines);
    }

    @Override
    protected Driver dyingAfter(int mutations) {
        AtomicInteger remaining = new AtomicInteger(mutations);
        return new FakeDriver(machines, mutation -> {
            if (remaining.decrementAndGet() == 0) {
                throw new Killed(mutation);
            }
        });
    }

    @Override
    protected int objects() {
        return machines.all().size();
    }

    @Override
    protected Object foreign(HostTag tag) {
        Ownership otherOwner = new Ownership(tag.owner().topology(), "someone-else");
        machines.add(new HostTag(otherOwner, Address.of("host", "other"), tag.name()), Entries.NONE);
        return foreignNow(tag);
    }

    @Override
    protected Object foreignNow(HostTag tag) {
        return List.copyOf(machines.all().values());
    }
}
