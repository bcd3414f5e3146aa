package io.skep.cli.scenarios.random;

import io.skep.cli.scenarios.harness.DataStack;
import io.skep.cli.scenarios.harness.Operation;
import io.skep.cli.scenarios.harness.Scenario;
import io.skep.cli.scenarios.harness.TopologyShape;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Generates the work of a user who declares few volumes, reads no warning and consents to nothing. The services keep their data in
 * named and anonymous volumes, in blocks and in a stack. Each edit is a {@code change}, which is taken back if skep refuses it.
 */
final class DataScenarios {

    private static final String APPROVED = " -auto-approve";
    private static final List<String> FAULTS =
            List.of("lose=0.05", "cut=0.05", "fail=0.05", "conflict=0.2", "leader=0.1", "reboot=0.01");

    private final SplittableRandom random;
    private final List<Operation> operations = new ArrayList<>();
    private final List<String> workers = new ArrayList<>(List.of("delta", "echo"));
    private final List<String> spareNames = new ArrayList<>(List.of("foxtrot", "bravo", "charlie"));
    /** The services that have data, by their keys. */
    private final List<String> services = new ArrayList<>();

    private boolean isDeclared;
    private String stack = "app";
    /** Makes each edit differ from all before it. */
    private int serial = 1;

    private DataScenarios(long seed) {
        this.random = new SplittableRandom(seed);
    }

    /** Returns the scenario for a seed. The same seed always yields the same scenario. */
    static Scenario scenario(long seed) {
        return new DataScenarios(seed).generate();
    }

    private Scenario generate() {
        operations.add(Operation.apply(firstShape()));
        for (int remaining = 3 + random.nextInt(3); remaining > 0; remaining--) {
            serial++;
            addEpisode();
        }
        return new Scenario(operations);
    }

    private TopologyShape firstShape() {
        StringBuilder text = new StringBuilder("alpha=manager delta=worker echo=worker :version=27.5 :stack=app"
                + " :image-worker=debian-12 :volume-db=data :where-db=node.role==worker :tag-blog=uploads-1"
                + pick("", " :adapt=true")
                + pick("", "", " :grace=45s", " :grace=10m")
                + pick("", "", " :in-cache=3"));
        while (services.isEmpty()) {
            List.of("db", "blog", "store", "gallery", "wiki").stream()
                    .filter(_ -> random.nextInt(5) < 2)
                    .forEach(services::add);
        }
        services.forEach(service -> text.append(' ').append(sized(service, "1")));
        isDeclared = services.contains("db") && random.nextInt(3) == 0;
        return TopologyShape.parse(text + (isDeclared ? " :holder-data=delta" : ""));
    }

    private void addEpisode() {
        String service = pick(services);
        String worker = pick(workers);
        switch (random.nextInt(22)) {
            case 0, 1 -> change(release(service));
            case 2, 3 -> {
                operations.add(Operation.change(release(service)));
                command("rollback " + (isInStack(service) ? stack : service) + APPROVED);
                serial++;
                change(release(service));
            }
            case 4, 5 -> change(pick(":engine_mtu=" + (1300 + serial), ":version=28.5", ":size=" + serial));
            case 6 -> {
                command("drain " + worker + pick("", " -force"));
                operations.add(Operation.command("activate " + worker));
                command("rebalance" + APPROVED);
            }
            case 7 -> command("restart " + pick(worker, worker + " -force", "-all") + APPROVED);
            case 8 -> command("restart -service=" + (isInStack(service) ? stack + "_" : "") + service + APPROVED);
            case 9 -> {
                command("stop " + worker + APPROVED);
                operations.add(Operation.command("start " + worker + APPROVED));
            }
            case 10, 11 -> change(":image-" + worker + "=debian-13");
            case 12 -> change(addWorker() + pick("", " " + removeWorker(worker)));
            case 13, 14, 15 -> rename(service);
            case 16 -> {
                change(sized(service, pick("0", "0", "2")));
                change(sized(service, "1") + pick("", " " + release(service)));
            }
            case 17 -> removeAndAddAgain(service);
            case 18 -> operations.add(Operation.event(pick("reboot", "cut"), worker));
            case 19 -> change(":grace=" + pick("45s", "10m") + pick("", " " + release(service)));
            default -> loseHost(worker, service);
        }
    }

    private String release(String service) {
        return ":tag-" + service + "=" + (service.equals("blog") ? "uploads-" : "") + serial;
    }

    private void rename(String service) {
        String alsoReleased = pick("", "", " " + release(service));
        if (!isInStack(service)) {
            change(":label-" + (service.equals("db") && isDeclared ? "data" : service) + "=" + serial + alsoReleased);
        } else if (service.equals("store") && random.nextInt(3) == 0) {
            change(":label-rows=" + serial + alsoReleased);
        } else {
            stack = stack.equals("app") ? "shop" : "app";
            change(":stack=" + stack + alsoReleased);
        }
    }

    private void removeAndAddAgain(String service) {
        switch (random.nextInt(3)) {
            case 0 -> operations.add(new Operation("destroy", "", 0, ""));
            case 1 -> change(sized(service, ""));
            default -> change(":destroy=true :target=" + (isDeclared ? "volume.*" : "service.*"));
        }
        change(sized(service, "1"));
    }

    /** Other work goes on beside the dead host. Then it returns, or the user gives it up. */
    private void loseHost(String worker, String service) {
        // An interrupted apply may not have created the host yet.
        operations.add(Operation.change(worker + "=worker"));
        operations.add(Operation.event(pick("down", "isolate"), worker));
        operations.add(Operation.change(release(service)));
        if (random.nextBoolean() && !spareNames.isEmpty()) {
            operations.add(Operation.change(addWorker() + " " + removeWorker(worker) + " :lost=" + worker));
        }
        operations.add(Operation.event("return", worker));
        operations.add(Operation.change(""));
    }

    private String addWorker() {
        if (spareNames.isEmpty()) {
            return "";
        }
        workers.add(spareNames.removeFirst());
        return workers.getLast() + "=worker";
    }

    private String removeWorker(String worker) {
        if (workers.size() < 3) {
            return "";
        }
        workers.remove(worker);
        // The edit that added the new holder may have been taken back.
        return worker + "=" + (isDeclared ? " %1$s=worker :holder-data=%1$s".formatted(workers.getFirst()) : "");
    }

    /** An empty size removes the service. */
    private static String sized(String service, String size) {
        return (isInStack(service) ? ":in-" : "+") + service + "=" + size;
    }

    private static boolean isInStack(String service) {
        return DataStack.MEMBERS.stream().anyMatch(member -> member.name().equals(service));
    }

    private void change(String edit) {
        operations.add(new Operation("change", edit.strip(), kill(200, 30), faults()));
    }

    private void command(String line) {
        operations.add(new Operation("skep", line, kill(40, 12), faults()));
    }

    private int kill(int requests, int writes) {
        return switch (random.nextInt(8)) {
            case 0 -> 1 + random.nextInt(requests);
            case 1 -> -1 - random.nextInt(writes);
            default -> 0;
        };
    }

    private String faults() {
        return random.nextInt(7) == 0 ? pick(FAULTS) + ",seed=" + random.nextInt(1_000_000) : "";
    }

    private String pick(String... choices) {
        return pick(List.of(choices));
    }

    private String pick(List<String> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
