# Builds Ringpost from source. See docs/online.md#docker.
FROM node:26 AS build
WORKDIR /srv/ringpost
COPY . .
RUN npm ci && npm prune --omit=dev

FROM node:26-slim
WORKDIR /srv/ringpost
COPY --from=build /srv/ringpost/package.json ./
COPY --from=build /srv/ringpost/LICENSE ./
COPY --from=build /srv/ringpost/bin ./bin
COPY --from=build /srv/ringpost/cluster ./cluster
COPY --from=build /srv/ringpost/mapreduce/ringpost_mapreduce.erl ./mapreduce/
COPY --from=build /srv/ringpost/dist ./dist
COPY --from=build /srv/ringpost/node_modules ./node_modules
ENV NODE_ENV=production HOST=0.0.0.0 RINGPOST_DATA=/data
RUN install -d -m 700 -o node -g node /data
USER node
VOLUME /data
EXPOSE 3000
# Checks liveness only: cached pages are served while the store is down. /readyz reports the store's state.
HEALTHCHECK --start-period=30s CMD ["node", "-e", "fetch('http://127.0.0.1:' + (process.env.PORT || 3000) + '/healthz').then((a) => process.exit(a.ok ? 0 : 1), () => process.exit(1))"]
ENTRYPOINT ["node", "/srv/ringpost/bin/ringpost.js"]
CMD ["serve"]
