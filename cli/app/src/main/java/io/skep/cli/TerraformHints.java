package io.skep.cli;

import java.util.List;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Suggests alternatives for the Terraform commands and flags that skep does not have. */
final class TerraformHints {

    private static final String NO_CLOUD =
            "skep has no hosted service. Backends read their credentials from the environment.";

    private TerraformHints() {}

    /** Returns a hint about what to use instead of a Terraform command. */
    static Optional<String> forCommand(String command) {
        return Optional.ofNullable(
                switch (command) {
                    case "taint" -> "To replace a resource, run `skep apply -replace=ADDRESS`.";
                    case "untaint" ->
                        "skep never marks its own resources as tainted: `skep apply` resumes an incomplete one. To keep a provider's tainted resource, run `skep state rm`, then `skep import`.";
                    case "refresh" -> "To update the state from what exists, run `skep apply -refresh-only`.";
                    case "get", "modules" ->
                        "To fetch and list the Git modules, run `skep init`. To update them, run `skep init -upgrade`.";
                    case "providers" ->
                        "To install the topology's providers, run `skep init`. To list them, run `skep explain provider`.";
                    case "metadata" -> "To see the blocks and fields of a topology, run `skep explain`.";
                    case "login", "logout" -> NO_CLOUD;
                    case "query" -> "To find existing resources, run `skep adopt` or `skep orphans`.";
                    default -> null;
                });
    }

    /** Returns a hint for each argument that Terraform accepts but this skep command does not. */
    static List<String> forArguments(String command, List<String> unknownArguments) {
        return unknownArguments.stream()
                .flatMap(argument -> forArgument(command, argument.replaceFirst("(?s)=.*", "")).stream())
                .distinct()
                .toList();
    }

    private static Optional<String> forArgument(String command, String name) {
        boolean init = command.equals("init");
        return Optional.ofNullable(
                switch (name) {
                    case "--backend-config" ->
                        "Configure the backend in skep { state { s3 { ... } } }. That block can use variables: set them with -var, -var-file or SKEP_VAR_name. No init is needed.";
                    case "--migrate-state", "--force-copy" ->
                        "To move the local state to a backend, run `skep state migrate`. Between backends, use `skep state pull` and `skep state push`.";
                    case "--reconfigure", "--backend" ->
                        "skep reads the backend from skep { state { ... } } on every run, so no init is needed. `skep validate` never contacts it.";
                    case "--upgrade", "--get", "--lockfile" ->
                        "Only `skep init` fetches modules. It takes -upgrade and -lockfile=readonly.";
                    case "--plugin-dir" -> "To take providers from a directory, set SKEP_PLUGIN_DIR.";
                    case "--input", "--lock", "--lock-timeout" ->
                        init
                                ? "`skep init` does not use the state, so omit this flag."
                                : command.equals("new")
                                        ? "Creating a workspace takes no lock, so omit this flag."
                                        : null;
                    case "--from-module" -> "To start from an example, run `skep init -example NAME`.";
                    case "--state", "--state-out" ->
                        "The state is in .skep or in the backend of skep { state { ... } }. For a second state, run `skep workspace new NAME`. To export or import one, use `skep state pull` and `skep state push`.";
                    case "--backup", "--backup-out" ->
                        "skep keeps earlier states automatically. To list them, run `skep state generations`.";
                    case "--generate-config-out" ->
                        "skep generates no blocks for a provider's resources: write the block, import it, and compare with `skep plan`. To generate the topology of an existing swarm, run `skep adopt`.";
                    case "--config" -> "To use another directory, run `skep -chdir=DIR COMMAND`.";
                    case "--chdir" -> "-chdir comes before the command: `skep -chdir=DIR COMMAND`.";
                    case "--force" ->
                        command.equals("destroy") || command.equals("apply")
                                ? "To skip the approval, use -auto-approve."
                                : null;
                    case "--ignore-remote-version" -> NO_CLOUD;
                    case "--id" -> "To find a resource by its ID, search the output of `skep show -json`.";
                    case "--draw-cycles", "--module-depth" ->
                        "`skep graph` always draws every module, and `skep validate` reports cycles.";
                    case "--show-sensitive" ->
                        "skep shows no sensitive values. To compute one, run `skep console` and enter nonsensitive(VALUE).";
                    case "replace-provider" ->
                        "Change the provider's source in required_providers, then run `skep init` and `skep apply`.";
                    case "-v" -> command.equals("skep") ? "To see the version, run `skep version`." : null;
                    default -> null;
                });
    }

    /**
     * Adds hidden, ignored display flags to the commands that print no colors or warnings, because pipelines pass these
     * flags to every command.
     */
    static void acceptDisplayFlags(CommandLine command) {
        CommandSpec spec = command.getCommandSpec();
        for (String flag : List.of("--no-color", "--compact-warnings")) {
            if (spec.findOption(flag) == null) {
                spec.addOption(OptionSpec.builder(flag)
                        .type(boolean.class)
                        .hidden(true)
                        .build());
            }
        }
        command.getSubcommands().values().forEach(TerraformHints::acceptDisplayFlags);
    }
}
