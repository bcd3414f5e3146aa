package io.skep.drivers.digitalocean;

import io.skep.drivers.CapacityReport;
import io.skep.drivers.NewMachine;
import io.skep.drivers.support.ApiException;
import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.text.Wording;
import io.skep.plans.text.value.Value.Entries;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** Checks that an account can take a plan's new Droplets, with reads only. */
record DropletCapacity(DigitalOceanClient client) {
    private static final String STOCK = "DigitalOcean still has the size in stock";

    CapacityReport check(List<NewMachine> machines) throws RemoteException, InterruptedException {
        // The account check has already warned if the token may not read the account.
        Optional<JsonNode> limit = ApiException.tolerate(error -> error.status() == 403, () -> client.get("/account"))
                .map(reply -> reply.at("/account/droplet_limit"))
                .filter(JsonNode::isNumber);
        if (limit.isEmpty()) {
            return new CapacityReport(List.of(), List.of(STOCK, "the Droplet limit allows it"));
        }
        requireRoom(machines, limit.get().asInt());
        return new CapacityReport(List.of(), List.of(STOCK));
    }

    private void requireRoom(List<NewMachine> machines, int limit) throws RemoteException, InterruptedException {
        long created = machines.stream()
                .filter(machine -> countsTowardLimit(machine.site().settings()))
                .count();
        long deleted = machines.stream()
                .flatMap(machine -> machine.predecessor().stream())
                .filter(DropletCapacity::countsTowardLimit)
                .count();
        int existing = client.get("/droplets?per_page=1").at("/meta/total").asInt(0);
        long needed = existing + created - deleted;
        if (created > 0 && needed > limit) {
            throw new UserError("The DigitalOcean account may have " + Wording.count(limit, "Droplet") + ". It has "
                    + existing + ", and this plan needs " + needed + ". Request a higher limit under Settings in the"
                    + " control panel, or destroy Droplets that you no longer need.");
        }
    }

    /** GPU Droplets are listed apart, and may have a limit of their own, which the API does not report. */
    private static boolean countsTowardLimit(Entries settings) {
        return !DropletSizes.hasGpu(DropletSettings.known(settings).size());
    }
}
