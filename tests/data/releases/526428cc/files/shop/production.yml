services:
  worker:
    labels: {region: "${REGION}"}
