package io.skep.cli.graph;

import io.skep.plans.core.graph.DependencyGraph;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import org.eclipse.elk.alg.layered.options.LayeredMetaDataProvider;
import org.eclipse.elk.core.RecursiveGraphLayoutEngine;
import org.eclipse.elk.core.data.LayoutMetaDataService;
import org.eclipse.elk.core.options.CoreOptions;
import org.eclipse.elk.core.options.Direction;
import org.eclipse.elk.core.util.BasicProgressMonitor;
import org.eclipse.elk.graph.ElkBendPoint;
import org.eclipse.elk.graph.ElkEdge;
import org.eclipse.elk.graph.ElkEdgeSection;
import org.eclipse.elk.graph.ElkNode;
import org.eclipse.elk.graph.util.ElkGraphUtil;

/**
 * Renders a dependency graph as an SVG image. The Eclipse Layout Kernel positions the nodes and edges, and is loaded
 * only for this purpose.
 */
public final class SvgRenderer {
    private static final double CHARACTER_WIDTH = 7.3;
    private static final double MARGIN = 24;
    private static final double NODE_HEIGHT = 30;

    private final StringBuilder out = new StringBuilder();

    private SvgRenderer() {}

    /** Returns the SVG document, ending with a newline. */
    public static String render(DependencyGraph dependencies) {
        return new SvgRenderer().draw(dependencies);
    }

    private String draw(DependencyGraph dependencies) {
        ElkNode graph = layOut(dependencies);
        out.append(String.format(
                Locale.ROOT,
                "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"%1$.0f\" height=\"%2$.0f\" viewBox=\"0 0 %1$.0f %2$.0f\""
                        + " font-family=\"monospace\" font-size=\"12\">%n",
                graph.getWidth(),
                graph.getHeight()));
        out.append(
                "<defs><marker id=\"tip\" markerWidth=\"8\" markerHeight=\"8\" refX=\"7\" refY=\"4\" orient=\"auto\">"
                        + "<path d=\"M0,0 L8,4 L0,8 z\" fill=\"#555\"/></marker></defs>\n");
        graph.getContainedEdges().forEach(this::drawEdge);
        graph.getChildren().forEach(this::drawNode);
        return out.append("</svg>\n").toString();
    }

    private static ElkNode layOut(DependencyGraph dependencies) {
        LayoutMetaDataService.getInstance().registerLayoutMetaDataProviders(new LayeredMetaDataProvider());
        ElkNode graph = ElkGraphUtil.createGraph();
        graph.setProperty(CoreOptions.ALGORITHM, "org.eclipse.elk.layered");
        graph.setProperty(CoreOptions.DIRECTION, Direction.RIGHT);
        Map<String, ElkNode> nodes = new HashMap<>();
        dependencies.nodes().forEach((id, text) -> {
            ElkNode node = ElkGraphUtil.createNode(graph);
            node.setIdentifier(text);
            node.setDimensions(text.length() * CHARACTER_WIDTH + MARGIN, NODE_HEIGHT);
            nodes.put(id, node);
        });
        dependencies
                .edges()
                .forEach(edge -> ElkGraphUtil.createSimpleEdge(nodes.get(edge.from()), nodes.get(edge.to())));
        new RecursiveGraphLayoutEngine().layout(graph, new BasicProgressMonitor());
        return graph;
    }

    private void drawNode(ElkNode node) {
        out.append(String.format(
                Locale.ROOT,
                "<g><rect x=\"%.1f\" y=\"%.1f\" width=\"%.1f\" height=\"%.1f\" rx=\"4\" fill=\"#fff8e1\" stroke=\"#8d6e63\"/>"
                        + "<text x=\"%.1f\" y=\"%.1f\" text-anchor=\"middle\">%s</text></g>%n",
                node.getX(),
                node.getY(),
                node.getWidth(),
                node.getHeight(),
                node.getX() + node.getWidth() / 2,
                node.getY() + node.getHeight() / 2 + 4,
                escape(node.getIdentifier())));
    }

    private void drawEdge(ElkEdge edge) {
        for (ElkEdgeSection section : edge.getSections()) {
            StringBuilder path = new StringBuilder(point("M", section.getStartX(), section.getStartY()));
            for (ElkBendPoint bend : section.getBendPoints()) {
                path.append(point(" L", bend.getX(), bend.getY()));
            }
            path.append(point(" L", section.getEndX(), section.getEndY()));
            out.append("<path d=\"")
                    .append(path)
                    .append("\" fill=\"none\" stroke=\"#555\" marker-end=\"url(#tip)\"/>\n");
        }
    }

    private static String point(String command, double x, double y) {
        return String.format(Locale.ROOT, "%s%.1f,%.1f", command, x, y);
    }

    private static String escape(String text) {
        return text.replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;")
                .replace("\"", "&quot;");
    }
}
