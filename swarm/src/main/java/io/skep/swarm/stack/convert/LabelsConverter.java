package io.skep.swarm.stack.convert;

import io.skep.plans.text.SourceRange;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.swarm.compose.ComposeReader;
import io.skep.swarm.compose.EnvFile;
import io.skep.swarm.compose.StackNames;
import io.skep.swarm.compose.yaml.YamlNode;
import java.util.List;
import java.util.Optional;

/**
 * Converts the labels of a service and its containers, and adds the labels that {@code docker stack} uses to recognize
 * its services.
 */
final class LabelsConverter {

    private static final String IMAGE_LABEL = "com.docker.stack.image";

    private LabelsConverter() {}

    static void convert(ComposeService service) {
        StackNames names = service.stack().names();
        SourceRange location = service.definition().range();
        Entries serviceLabels =
                names.labels(service.definition().mapping("deploy").get("labels"));
        String image = service.definition().text("image").orElse("");
        service.draft().put("labels", serviceLabels.with(IMAGE_LABEL, Values.text(image)), "deploy.labels", location);
        Entries containerLabels = readLabelFiles(service)
                .overlaidWith(names.labels(service.definition().get("labels")));
        service.draft().put("container_labels", containerLabels, "labels", location);
    }

    private static Entries readLabelFiles(ComposeService service) {
        Entries labels = Entries.NONE;
        Optional<YamlNode> files = service.definition().get("label_file");
        for (YamlNode file : files.map(YamlNode::items).orElse(List.of())) {
            labels = labels.overlaidWith(service.stack()
                    .reader()
                    .readEnvFile(
                            YamlNode.text(file).orElse(""),
                            ComposeReader.EnvFormat.INTERPOLATION,
                            true,
                            service.stack().variables(),
                            _ -> Optional.empty(),
                            file.range())
                    .map(EnvFile.Parsed::variables)
                    .map(Values::textEntries)
                    .orElse(Entries.NONE));
        }
        return labels;
    }
}
