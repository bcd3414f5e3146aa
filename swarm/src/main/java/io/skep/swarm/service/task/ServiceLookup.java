package io.skep.swarm.service.task;

import io.skep.plans.failure.UserError;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.swarm.engineapi.EngineReader;
import io.skep.swarm.engineapi.document.ObjectNames;
import io.skep.swarm.engineapi.document.SwarmService;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Finds the service that an argument of a command names. Every command accepts the same names. */
public record ServiceLookup(List<SwarmService> services) {

    public ServiceLookup {
        services = services.stream()
                .sorted(Comparator.comparing(SwarmService::name))
                .toList();
    }

    public static ServiceLookup read(EngineReader manager) throws RemoteException, InterruptedException {
        return new ServiceLookup(SwarmService.listWithOneOffs(manager));
    }

    /** Returns the names that the services have in the swarm, sorted. */
    public List<String> names() {
        return services.stream().map(SwarmService::name).toList();
    }

    /** Finds a service by its name in the swarm, its address or its Compose name, in that order. Fails with the candidates. */
    public SwarmService require(String argument) {
        return find(argument)
                .orElseThrow(() -> new UserError("Service " + argument + " does not exist. Available services: "
                        + (services.isEmpty() ? "none" : String.join(", ", names()))
                        + ". Run `skep ps` to list their tasks."));
    }

    /** Like {@link #require}, but fails only if the name is ambiguous. */
    public Optional<SwarmService> find(String argument) {
        return byNameOrAddress(argument).or(() -> byComposeName(argument));
    }

    /** Finds a service, or else the services of a stack, or else a service by the start of its ID. Fails with the candidates. */
    public List<SwarmService> requireAll(String argument) {
        Optional<SwarmService> service = find(argument);
        if (service.isPresent()) {
            return List.of(service.get());
        }
        List<SwarmService> stack = ofStack(argument);
        List<SwarmService> byId = services.stream()
                .filter(candidate -> candidate.id().startsWith(argument))
                .toList();
        return !stack.isEmpty() ? stack : byId.size() == 1 ? byId : List.of(require(argument));
    }

    /** Returns the services of the stack that has this name, with or without {@code stack.} before it. */
    List<SwarmService> ofStack(String argument) {
        return services.stream()
                .filter(service -> !service.stack().isEmpty()
                        && List.of(service.stack(), "stack." + service.stack()).contains(argument))
                .toList();
    }

    Optional<SwarmService> byNameOrAddress(String argument) {
        return named(argument).or(() -> nameAt(argument).flatMap(this::named));
    }

    private Optional<SwarmService> named(String name) {
        return services.stream().filter(service -> service.name().equals(name)).findFirst();
    }

    private static Optional<String> nameAt(String address) {
        try {
            return Optional.of(Address.parse(address))
                    .filter(parsed -> parsed.is(Kinds.SERVICE))
                    .map(ObjectNames::dockerName);
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    private Optional<SwarmService> byComposeName(String name) {
        List<SwarmService> matches = services.stream()
                .filter(service -> service.name().equals(service.stack() + "_" + name))
                .toList();
        if (matches.size() > 1) {
            throw new UserError("Several stacks have a service " + name + ". Name one of these: "
                    + String.join(", ", new ServiceLookup(matches).names()) + ".");
        }
        return matches.stream().findFirst();
    }
}
