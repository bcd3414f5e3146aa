services:
  one: { image: alpine, environment: { A: 1, B: true, C: 1.5, D: null, E: "" }, labels: { a: 1, b: "" } }
  two: { image: alpine, environment: [A=1, "B=true", C=1.5, E=], labels: [a=1, b] }
